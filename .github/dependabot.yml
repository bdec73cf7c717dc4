# docs/reference/dependencies.md names the versions too, so update it in the same pull request.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # Each of these gets a pull request of its own. They store data or compute with keys.
      libraries:
        update-types: [minor, patch]
        exclude-patterns:
          - "org.apache.ratis:*"
          - "org.rocksdb:*"
          - "org.bouncycastle:*"
          - "software.amazon.cryptools:*"
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
