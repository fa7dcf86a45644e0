# The mock and a sample framework: `docker compose up --build`. See docs/guides/CONTAINERS.md.
# Tests check its syntax and run its commands. It has not been run in containers.

services:
  mesos:
    # A checkout of MesosMock, or a git URL.
    build: ${MESOSMOCK_SOURCE:-.}
    command: ["--hostname", "mesos", "--like-mesos"]
    ports: ["127.0.0.1:5050:5050"]

  framework:
    image: python:3-slim
    command: ["python3", "/samples/python/framework.py", "http://mesos:5050"]
    volumes: ["./samples:/samples:ro"]
    depends_on:
      mesos:
        condition: service_healthy
