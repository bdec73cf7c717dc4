<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.craton.hsm</groupId>
    <artifactId>craton-hsm</artifactId>
    <version>1.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ops-test-runner</artifactId>
  <name>Craton HSM :: ops :: test-runner</name>
  <description>The program behind bin/test, which runs the tests of all modules out of one queue.</description>

  <properties>
    <automatic.module.name>io.craton.hsm.testrun</automatic.module.name>
  </properties>
</project>
