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

  <artifactId>pkcs11-gateway-server</artifactId>
  <name>Craton HSM :: pkcs11-gateway :: server</name>
  <description>The gateway that answers the PKCS#11 client library, and the tests of both.</description>

  <properties>
    <automatic.module.name>io.craton.hsm.gateway</automatic.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.craton.hsm</groupId>
      <artifactId>cluster-core-domain</artifactId>
    </dependency>
    <dependency>
      <groupId>io.craton.hsm</groupId>
      <artifactId>auth</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.craton.hsm</groupId>
      <artifactId>token-actors-cluster</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only so that the client library is built first. -->
      <groupId>io.craton.hsm</groupId>
      <artifactId>pkcs11-gateway-client</artifactId>
      <type>pom</type>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>wire-codecs</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <sourceRoot>${project.build.directory}/generated-sources/wire</sourceRoot>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>${project.basedir}/../src/main/codegen/WireGenerator.java</argument>
                <argument>${project.basedir}/../src/main/schema</argument>
                <argument>java</argument>
                <argument>${project.build.directory}/generated-sources/wire</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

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
        <dependency>
          <groupId>io.craton.hsm</groupId>
          <artifactId>crypto-backend-module</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.craton.hsm</groupId>
          <artifactId>token-actors-cluster</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.craton.hsm</groupId>
          <artifactId>auth</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
