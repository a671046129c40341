# Programs that only tests use; tests/prepare installs them.
channels: [conda-forge]
dependencies:
  - go-nocgo
  - kubernetes-client
  - librdkafka=2.14
  - nginx
  - pydantic>=2
  - python=3.12
  - python-confluent-kafka=2.14
  - python-dateutil
  - shellcheck
  - typing_extensions
  - urllib3
