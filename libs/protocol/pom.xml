<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.tasuki</groupId>
    <artifactId>tasuki</artifactId>
    <version>0.6.0</version>
    <relativePath>../..</relativePath>
  </parent>

  <artifactId>protocol</artifactId>
  <description>What starter, runs, action handlers and the command line ask of each other, and what policy answers.</description>

  <dependencies>
    <dependency>
      <groupId>dev.tasuki</groupId>
      <artifactId>runbook-defs</artifactId>
    </dependency>
    <!-- For the logs of worker and starter, which bring it along. -->
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.tasuki</groupId>
      <artifactId>testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>arrows</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>protocol and the modules below it know neither Temporal nor clouds nor frameworks (docs/develop/architecture.md).</message>
                  <excludes>
                    <exclude>io.temporal</exclude>
                    <exclude>software.amazon.awssdk</exclude>
                    <exclude>io.fabric8</exclude>
                    <exclude>com.slack.api</exclude>
                    <exclude>io.micronaut*</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
