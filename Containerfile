# Adds inventory-script to an Ansible execution environment, or to any other image with glibc 2.28 or newer.
# The build context is a folder with the archive for the image's architecture; see docs/guides/awx.md.
ARG BASE_IMAGE=quay.io/ansible/awx-ee:latest
FROM ${BASE_IMAGE}

ARG ARCH=x64
ARG RUN_AS=1000

USER root
ADD inventory-script-*-linux-${ARCH}.tar.gz /opt/
RUN ln -s /opt/inventory-script/inventory-script /usr/local/bin/inventory-script \
  && inventory-script collection install /usr/share/ansible/collections

# Without this setting, a job whose inventory cannot be started succeeds on no hosts.
ENV ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED=true
USER ${RUN_AS}
