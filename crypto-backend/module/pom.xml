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

  <artifactId>crypto-backend-module</artifactId>
  <name>Craton HSM :: crypto-backend :: module</name>
  <description>Cryptography: the backend port, secret memory, sealing, and one isolated adapter per provider.</description>

  <properties>
    <automatic.module.name>io.craton.hsm.crypto</automatic.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.craton.hsm</groupId>
      <artifactId>cluster-core-domain</artifactId>
    </dependency>
    <dependency>
      <groupId>io.craton.hsm</groupId>
      <artifactId>crypto-backend-cryptoki</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <!-- Compiled against, never on a class path at run time: it is loaded from backends/awslc by a loader of its own. -->
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <classifier>linux-x86_64</classifier>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- The same, from backends/bc. It never meets bc-fips, whose classes have the same names. -->
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Tests load the providers as nodes do, each with a class loader of its own. -->
          <classpathDependencyExcludes>
            <exclude>software.amazon.cryptools:AmazonCorrettoCryptoProvider</exclude>
            <exclude>org.bouncycastle:bcprov-jdk18on</exclude>
          </classpathDependencyExcludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <!-- Where the jars in backends/ are from, for the software bill of materials. -->
              <Provider-awslc>pkg:maven/software.amazon.cryptools/AmazonCorrettoCryptoProvider@${accp.version}?classifier=linux-x86_64</Provider-awslc>
              <Provider-bc>pkg:maven/org.bouncycastle/bcprov-jdk18on@${bcprov.version}</Provider-bc>
              <Provider-bcfips>pkg:maven/org.bouncycastle/bc-fips@${bcfips.version}</Provider-bcfips>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>test-class-path</id>
            <configuration>
              <!-- Tests load them as nodes do, each with a loader of its own. -->
              <excludeArtifactIds>AmazonCorrettoCryptoProvider,bcprov-jdk18on</excludeArtifactIds>
            </configuration>
          </execution>
          <execution>
            <id>place-provider</id>
            <phase>process-classes</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>software.amazon.cryptools</groupId>
                  <artifactId>AmazonCorrettoCryptoProvider</artifactId>
                  <version>${accp.version}</version>
                  <classifier>linux-x86_64</classifier>
                  <outputDirectory>${project.build.directory}/backends/awslc</outputDirectory>
                  <destFileName>provider.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>org.bouncycastle</groupId>
                  <artifactId>bcprov-jdk18on</artifactId>
                  <version>${bcprov.version}</version>
                  <outputDirectory>${project.build.directory}/backends/bc</outputDirectory>
                  <destFileName>provider.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <!-- Nothing is compiled against it: its classes have the names of the one above. It checks its own jar. -->
                  <groupId>org.bouncycastle</groupId>
                  <artifactId>bc-fips</artifactId>
                  <version>${bcfips.version}</version>
                  <outputDirectory>${project.build.directory}/backends/bcfips</outputDirectory>
                  <destFileName>provider.jar</destFileName>
                </artifactItem>
              </artifactItems>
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
      </dependencies>
    </profile>
  </profiles>
</project>
