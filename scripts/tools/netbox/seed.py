"""
Fills an empty database for the tests. The tables are created from the models, because the
migrations take minutes; they lack NetBox's triggers, so the API must only be read.
"""

import django
from django.apps import apps
from django.conf import settings
from django.core.management import call_command
from django.db import connection

NODES = 1200


def create_tables():
    settings.MIGRATION_MODULES = dict.fromkeys(app.label for app in apps.get_app_configs())
    with connection.cursor() as cursor:
        cursor.execute("CREATE EXTENSION ltree")
        cursor.execute("CREATE COLLATION natural_sort (provider = icu, locale = 'und-u-kn-true')")
    call_command("migrate", run_syncdb=True, skip_checks=True, verbosity=0)


def create(model, /, **values):
    return apps.get_model(model).objects.create(**values)


def create_named(model, slug, **values):
    return create(model, name=slug.title(), slug=slug, **values)


def find_type(model):
    return apps.get_model("core.ObjectType").objects.get_for_model(apps.get_model(model))


def assign_address(machine, interface, address):
    machine.primary_ip4 = create("ipam.IPAddress", address=address, assigned_object=interface)
    machine.save()


def create_machines():
    oslo, riga, lab = (create_named("dcim.Site", slug) for slug in ("oslo", "riga", "lab"))
    web, db, node = (create_named("dcim.DeviceRole", slug) for slug in ("web", "db", "node"))
    with connection.cursor() as cursor:
        # A trigger would do this. The filter `role` needs it.
        cursor.execute("UPDATE dcim_devicerole SET path = text2ltree(id::text)")
    maker = create_named("dcim.Manufacturer", "maker")
    kind = create("dcim.DeviceType", manufacturer=maker, model="Box", slug="box")
    for name, kind_of_value in ("backup", "boolean"), ("team", "text"):
        field = create("extras.CustomField", name=name, type=kind_of_value)
        field.object_types.add(find_type("dcim.Device"))
    machines = [
        ("web1", oslo, web, "Ops"),
        ("db1", oslo, db, "devops"),
        ("web1", riga, web, "ops-old"),
        (None, riga, db, None),
    ]
    for number, (name, site, role, team) in enumerate(machines, start=11):
        device = create("dcim.Device", name=name, site=site, role=role, device_type=kind)
        device.description = "{{ 6 * 7 }}"
        device.custom_field_data["team"] = team
        port = create("dcim.Interface", device=device, name="eth0", type="virtual")
        assign_address(device, port, f"192.0.2.{number}/24")
    devices = apps.get_model("dcim.Device")
    devices.objects.bulk_create(
        devices(name=f"node{number:04}", site=lab, role=node, device_type=kind)
        for number in range(NODES)
    )
    machine = create("virtualization.VirtualMachine", name="app1", site=oslo, role=web)
    port = create("virtualization.VMInterface", virtual_machine=machine, name="eth0")
    assign_address(machine, port, "192.0.2.21/24")


def create_tokens():
    tokens = apps.get_model("users.Token")
    admin = create("users.User", username="admin", is_superuser=True)
    tokens(user=admin, version=2, key="dummydummy00", token="a" * 40).save()
    reader = create("users.User", username="device-reader")
    permission = create("users.ObjectPermission", name="devices", actions=["view"])
    permission.object_types.add(find_type("dcim.Device"))
    permission.users.add(reader)
    tokens(user=reader, version=1, token="b" * 40).save()


django.setup()
create_tables()
create_machines()
create_tokens()
