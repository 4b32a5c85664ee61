<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.gavel</groupId>
    <artifactId>gavel</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>demo</artifactId>
  <description>The commands that run the demo, the sandbox, the retail broker and the market maker.</description>

  <properties>
    <skipTests>${tests.skip.lane3}</skipTests>
    <jvm.compiler>-XX:TieredStopAtLevel=1</jvm.compiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>console</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>replay</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>broker</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>sandbox</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter-api</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.gavel</groupId>
      <artifactId>test-support</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
