<?xml version="1.0" encoding="UTF-8"?>
<!-- The POM that is installed with the SDK. It has no parent, so a plug-in needs nothing else of Tasuki. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>${project.groupId}</groupId>
  <artifactId>${project.artifactId}</artifactId>
  <version>${project.version}</version>
  <name>Tasuki SDK</name>
  <description>${project.description}</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>
</project>
