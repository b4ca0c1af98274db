"""The one way in which planning or applying a service fails."""


class ServiceError(Exception):
    """A fault whose message can be shown: it holds nothing of a sensitive file."""
