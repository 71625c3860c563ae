<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.landfall</groupId>
    <artifactId>landfall-images</artifactId>
    <version>1.4.0</version>
  </parent>

  <artifactId>landfall-image-hdfs</artifactId>
  <packaging>pom</packaging>
  <description>Lays out the jars of HDFS.</description>

  <dependencies>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-client-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-client-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-client-minicluster</artifactId>
    </dependency>
    <dependency>
      <groupId>io.landfall</groupId>
      <artifactId>landfall-guard</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-slf4j2-impl</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- When the NameNode starts, it reads every jar with a package of WebHDFS from beginning to end. So these packages get a small
           jar of their own. The rest is not compressed again, to keep the build short. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>store-jars</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="api" value="${project.build.directory}/lib/hadoop-client-api-${hadoop.version}.jar" />
                <property name="servers" value="${project.build.directory}/lib/hadoop-client-minicluster-${hadoop.version}.jar" />
                <property name="webhdfs" value="${project.build.directory}/lib/hadoop-webhdfs.jar" />
                <property name="scanned" value="org/apache/hadoop/hdfs/web/resources/,org/apache/hadoop/hdfs/server/namenode/web/resources/" />
                <delete file="${api}" />
                <delete file="${servers}" />
                <delete file="${webhdfs}" />
                <zip destfile="${api}" compress="false">
                  <zipfileset src="${org.apache.hadoop:hadoop-client-api:jar}" excludes="${scanned}" />
                </zip>
                <zip destfile="${servers}" compress="false">
                  <zipfileset src="${org.apache.hadoop:hadoop-client-minicluster:jar}" excludes="${scanned}" />
                </zip>
                <zip destfile="${webhdfs}" duplicate="preserve">
                  <zipfileset src="${org.apache.hadoop:hadoop-client-api:jar}" includes="${scanned}" />
                  <zipfileset src="${org.apache.hadoop:hadoop-client-minicluster:jar}" includes="${scanned}" />
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
