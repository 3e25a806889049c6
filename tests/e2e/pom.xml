<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.tasuki</groupId>
    <artifactId>tasuki</artifactId>
    <version>0.6.0</version>
    <relativePath>../..</relativePath>
  </parent>

  <artifactId>e2e</artifactId>
  <description>Tests over everything, on a real Temporal server.</description>

  <properties>
    <test.forks>2</test.forks>
    <!-- Each has a sandbox. With the one JVM of activities-tests beside them, two cores are full. -->
    <it.forks>3</it.forks>
    <!-- .ci/maven prints the summary itself. -->
    <tasuki.summary.skip>false</tasuki.summary.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.tasuki</groupId>
      <artifactId>worker</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.tasuki</groupId>
      <artifactId>starter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.tasuki</groupId>
      <artifactId>sandbox</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.tasuki</groupId>
      <artifactId>harness</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.tasuki</groupId>
      <artifactId>cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only for the order of the build: ArchiveIT unpacks what it makes. -->
      <groupId>dev.tasuki</groupId>
      <artifactId>dist</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>dev.tasuki</groupId>
          <artifactId>aws-services</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- Only for ArchitectureTest. -->
      <groupId>dev.tasuki</groupId>
      <artifactId>bench</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.tasuki</groupId>
      <artifactId>testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- Begins with the long classes of "matrix" and "install", so that no JVM is alone with one at the end. -->
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <!-- A test runs it as a program; its libraries must not come onto the class path. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>openapi-generator</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifact>org.openapitools:openapi-generator-cli:${openapi-generator.version}</artifact>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- This module is the last, so it sums up the tests of all. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <id>summary</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${tasuki.summary.skip}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>../testing/src/main/java/dev/tasuki/testing/BuildSummaryApplication.java</argument>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${maven.build.timestamp}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
