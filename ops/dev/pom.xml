<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.craton.hsm</groupId>
    <artifactId>craton-hsm</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ops-dev</artifactId>
  <name>Craton HSM :: ops :: dev</name>
  <description>craton-hsm dev: one node with a token and well-known credentials, for the tests of applications.</description>

  <properties>
    <automatic.module.name>io.craton.hsm.ops.dev</automatic.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.craton.hsm</groupId>
      <artifactId>ops-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.craton.hsm</groupId>
      <artifactId>ops-setup</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>run-time-jars</id>
            <phase>package</phase>
          </execution>
          <execution>
            <id>run-time-class-path</id>
            <phase>package</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
