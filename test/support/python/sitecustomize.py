"""Makes Ansible cheaper to run in tests, without changing what it does. Python loads this file from PYTHONPATH.

- The processes are short-lived, so they collect garbage rarely, and not when they end.
- Every task compiles Ansible's module_utils from a new zip file, and every start parses the same two
  large YAML files. Both results are kept in `__pycache__`, under a hash of the input.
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

FOLDER = os.path.join(os.path.dirname(__file__), '__pycache__')
# Ansible's settings and its table of moved plugins are larger than this, and start with their licence.
LARGE_YAML = 50_000


def keep(source, compute, codec):
    import hashlib

    path = os.path.join(FOLDER, hashlib.sha256(sys.version.encode() + source).hexdigest())
    try:
        with open(path, 'rb') as file:
            return codec.loads(file.read())
    except OSError:
        result = compute()
    try:
        with open(f'{path}.{os.getpid()}', 'wb') as file:
            file.write(codec.dumps(result))
        os.replace(file.name, path)
    except OSError:
        pass  # The checkout is read-only.
    return result


def keep_bytecode(compile_source):
    def compile_once(path, source):
        code = keep(source, lambda: compile_source(path, source), marshal)
        _imp._fix_co_filename(code, path)
        return code

    return compile_once


def keep_documents(load):
    import pickle

    def load_once(stream, Loader):
        if Loader.__name__ not in ('CSafeLoader', 'CBaseLoader'):
            return load(stream, Loader)
        if '/ansible/config/base.yml' in str(getattr(stream, 'name', '')):
            stream = stream.read()
        source = stream.encode('utf-8', 'replace') if isinstance(stream, str) else stream
        if not isinstance(source, bytes) or len(source) < LARGE_YAML or b'GNU General' not in source[:200]:
            return load(stream, Loader)
        return keep(Loader.__name__.encode() + source, lambda: load(stream, Loader), pickle)

    return load_once


class YamlFinder:
    """Changes `yaml.load` as soon as it exists. Most modules of tasks never import it."""

    def find_spec(self, name, path=None, target=None):
        if name != 'yaml':
            return None
        from importlib.machinery import PathFinder

        spec = PathFinder.find_spec(name, path, target)
        if spec is None or not hasattr(spec.loader, 'get_data'):
            return spec
        execute = spec.loader.exec_module

        def execute_and_change(module):
            execute(module)
            if hasattr(module, 'load'):
                module.load = keep_documents(module.load)

        spec.loader.exec_module = execute_and_change
        return spec


sys.meta_path.insert(0, YamlFinder())
if hasattr(zipimport, '_compile_source'):
    zipimport._compile_source = keep_bytecode(zipimport._compile_source)
