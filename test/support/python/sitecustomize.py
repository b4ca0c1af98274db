"""Makes Ansible cheaper to run in tests, without changing what it does. Python loads this file from PYTHONPATH.

- The processes are short-lived, so they collect garbage rarely, and not when they end.
- Every task compiles Ansible's module_utils from a new zip file. The bytecode is kept in HOME, which is a temporary folder.
"""
import atexit
import gc
import _imp
import marshal
import os
import sys
import zipimport

gc.set_threshold(50_000)
atexit.register(gc.freeze)
os.register_at_fork(before=gc.freeze)

compile_source = getattr(zipimport, '_compile_source', None)


def compile_cached(path, source):
    import hashlib

    name = hashlib.sha256(sys.version.encode() + source).hexdigest()
    cached = os.path.join(os.environ['HOME'], '.bytecode-' + name)
    if os.path.exists(cached):
        with open(cached, 'rb') as file:
            code = marshal.loads(file.read())
        _imp._fix_co_filename(code, path)
        return code
    code = compile_source(path, source)
    unfinished = f'{cached}.{os.getpid()}'
    with open(unfinished, 'wb') as file:
        marshal.dump(code, file)
    os.replace(unfinished, cached)
    return code


if compile_source is not None:
    zipimport._compile_source = compile_cached
