<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.landfall</groupId>
    <artifactId>landfall-parent</artifactId>
    <version>1.3.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>landfall-test-servers</artifactId>
  <description>Servers on loopback for the tests of other modules.</description>

  <dependencies>
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-contract</artifactId>
    </dependency>
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-totals</artifactId>
    </dependency>
    <!-- A module that starts a broker adds kafka_2.13. -->
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
