version: 2
updates:
  - package-ecosystem: maven
    directory: / # With its modules.
    schedule:
      interval: monthly
    exclude-paths:
      # These projects test certain versions on purpose.
      - client-kotlin/consumer/**
      - integration-tests/junit5/**
      - tools/consumers/**
      - tools/spring/**
      # The manual's figures were measured with these versions.
      - benchmarks/baselines/**
    ignore:
      # Applications bring their own Kotlin, so we compile against an old line. See docs/reference/supported-versions.md.
      - dependency-name: org.jetbrains.kotlin*
        update-types: [version-update:semver-major, version-update:semver-minor]
      # The starter names the oldest Boot that it supports, in spring-boot.required.
      - dependency-name: org.springframework.boot:spring-boot-autoconfigure
        update-types: [version-update:semver-major, version-update:semver-minor]
      # Its major version follows gRPC.
      - dependency-name: com.google.protobuf:*
        update-types: [version-update:semver-major]
    # An update joins the first group that matches. A major one outside gRPC gets a pull request of its own.
    groups:
      grpc:
        patterns: ["io.grpc:*", "com.google.protobuf:*", "com.google.guava:*"]
      others:
        patterns: ["*"]
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
