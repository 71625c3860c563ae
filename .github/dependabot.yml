# Images are updated by hand, since Dependabot reads no variables: see the ARG lines in deploy/images, and deploy/swarm/common.sh.
version: 2
updates:
  # After such an update, run build/third-party and commit its result.
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven-patches:
        update-types: [patch]
    # pom.xml has the reason beside each of these versions.
    ignore:
      - dependency-name: io.apicurio:*
        update-types: [version-update:semver-major]
      - dependency-name: com.networknt:json-schema-validator
        update-types: [version-update:semver-major]
      - dependency-name: io.zonky.test.postgres:*
        update-types: [version-update:semver-major]
      - dependency-name: org.apache.kafka:kafka-clients
        update-types: [version-update:semver-major, version-update:semver-minor]

  - package-ecosystem: npm
    directories:
      - /build/javascript
      - /bot/src/test/telegram-test-api
    schedule:
      interval: monthly
    groups:
      npm:
        patterns: ['*']

  - package-ecosystem: github-actions
    directories:
      - /
      - /.github/actions/java-and-maven
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
