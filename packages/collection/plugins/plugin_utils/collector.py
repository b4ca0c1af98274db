"""
Keeps Python's garbage collector away from the inventory. It would search the many objects again and
again, also in each worker and when Ansible ends, and find no garbage.
"""

from __future__ import annotations

import gc
from collections.abc import Iterator, Sized
from contextlib import contextmanager

# With fewer hosts, there is little to gain.
MIN_HOSTS_TO_FREEZE = 1000


class Collector:
    def __init__(self) -> None:
        self._has_frozen = False

    @contextmanager
    def ignoring(self, hosts: Sized) -> Iterator[None]:
        """Pauses the collector while `hosts` grows. If many were added, it never visits them."""
        was_enabled = gc.isenabled()
        earlier_count = len(hosts)
        gc.disable()
        try:
            yield
            if len(hosts) - earlier_count >= MIN_HOSTS_TO_FREEZE:
                self._freeze(follows_other_source=earlier_count > 0)
        finally:
            if was_enabled:
                gc.enable()

    def _freeze(self, follows_other_source: bool) -> None:
        if self._has_frozen or follows_other_source:
            # Frozen garbage would stay: what a plugin has left, or the inventory before a refresh.
            gc.unfreeze()
            gc.collect()
        gc.freeze()
        self._has_frozen = True


collector = Collector()
