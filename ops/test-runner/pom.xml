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

  <artifactId>ops-test-runner</artifactId>
  <name>Craton HSM :: ops :: test-runner</name>
  <description>The program behind bin/test, which runs the tests of all modules out of one queue.</description>

  <properties>
    <automatic.module.name>io.craton.hsm.testrun</automatic.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.craton.hsm</groupId>
      <artifactId>cluster-core-domain</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For the option of bin/test that measures coverage. -->
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.agent</artifactId>
      <version>${jacoco.version}</version>
      <classifier>runtime</classifier>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- A build without tests (bin/craton) makes no jar of them. -->
      <id>fixtures</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.craton.hsm</groupId>
          <artifactId>cluster-core-domain</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
