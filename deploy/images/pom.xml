<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.landfall</groupId>
    <artifactId>landfall-parent</artifactId>
    <version>1.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>landfall-images</artifactId>
  <packaging>pom</packaging>
  <description>One lib folder a role: the jars that the local run and the images start from.</description>

  <properties>
    <lib.skip>false</lib.skip>
  </properties>

  <modules>
    <module>kafka</module>
    <module>hdfs</module>
    <module>zookeeper</module>
    <module>flink</module>
    <module>report</module>
    <module>bot</module>
    <module>chat</module>
    <module>publish</module>
    <module>collect</module>
    <module>deployer</module>
  </modules>
</project>
