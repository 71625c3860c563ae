<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.landfall</groupId>
    <artifactId>landfall-parent</artifactId>
    <version>1.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>landfall-local</artifactId>
  <description>Runs every part on one machine, without Docker.</description>

  <properties>
    <lib.skip>false</lib.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-contract</artifactId>
    </dependency>
    <!-- For the verbs of the command line that run with these libraries. -->
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-totals</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-deployer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-samples</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-slf4j2-impl</artifactId>
      <scope>runtime</scope>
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

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <!-- Programs start LandfallMain with this jar and its lib. The other jar names this one too. The escaped hyphen hides
                   this cycle from the writer of class archives, which would follow it hundreds of times. -->
              <Class-Path>../../../cli/target/landfall%2Dcli-${project.version}.jar</Class-Path>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
