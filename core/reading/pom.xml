<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.landfall</groupId>
    <artifactId>landfall-parent</artifactId>
    <version>1.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>landfall-reading</artifactId>
  <description>Finds out from the cells of a file how it is written: its header, its rows and its date, or a question.</description>

  <dependencies>
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-contract</artifactId>
    </dependency>
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-formats</artifactId>
    </dependency>
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-audit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
