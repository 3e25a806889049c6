<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.tasuki</groupId>
    <artifactId>tasuki</artifactId>
    <version>0.6.0</version>
    <relativePath>../..</relativePath>
  </parent>

  <artifactId>testing</artifactId>
  <description>What the tests of all modules share: the watchdog that ends a test that hangs, the pages of the checkout, and a sample alert. Its own tests check the links, translations and words of the checkout. Never shipped.</description>

  <dependencies>
    <dependency>
      <groupId>dev.tasuki</groupId>
      <artifactId>values</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>
</project>
