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

  <artifactId>pkcs11-gateway-client</artifactId>
  <packaging>pom</packaging>
  <name>Craton HSM :: pkcs11-gateway :: client</name>
  <description>libcraton_hsm.so and its tools, in C.</description>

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
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>${project.basedir}/../src/main/codegen/WireGenerator.java</argument>
                <argument>${project.basedir}/../src/main/schema</argument>
                <argument>c</argument>
                <argument>${project.build.directory}/generated-native</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>client-library</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>make</executable>
              <arguments>
                <argument>-s</argument>
                <argument>-C</argument>
                <argument>${project.basedir}/src/main/native</argument>
                <argument>OUT=${project.build.directory}/native</argument>
                <argument>GENERATED=${project.build.directory}/generated-native</argument>
                <argument>all</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
