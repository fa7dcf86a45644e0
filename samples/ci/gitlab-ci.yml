# Copy to .gitlab-ci.yml, and set the variable MESOSMOCK_GIT_URL of your project.
# Tests check its shape and run the job `chaos`. It has not been run on GitLab.
stages: [build, test]

mock-image:
  stage: build
  image: docker:28
  services: ["docker:28-dind"]
  variables:
    DOCKER_TLS_CERTDIR: /certs
  script:
    - echo "$CI_REGISTRY_PASSWORD" |
      docker login -u "$CI_REGISTRY_USER" --password-stdin "$CI_REGISTRY"
    - docker build -t "$CI_REGISTRY_IMAGE/mesosmock" "$MESOSMOCK_GIT_URL"
    - docker push "$CI_REGISTRY_IMAGE/mesosmock"

chaos:
  stage: test
  image: python:3
  services:
    - name: $CI_REGISTRY_IMAGE/mesosmock
      alias: mesos
      command: ["--hostname", "mesos", "--like-mesos"]
  script:
    - |
      post() {
        curl -sS --fail-with-body -H 'Content-Type: application/json' \
          "http://mesos:5050/mesosmock/v1/$1" -d "$2"
      }
      python3 framework.py http://mesos:5050 &  # your framework
      post wait '{"expr": "steady", "timeout": "60s"}'
      post actions '{"action": "master failover --gap 1s"}'
      post wait '{"expr": "steady", "timeout": "2m"}'
      # Only a launch shows that the framework still works.
      post actions '{"action": "tasks force task(state=RUNNING) FAILED --mode one"}'
      post wait '{"expr": "steady"}'
      post wait '{"expr": "not lint(error)", "timeout": "1s"}'
