<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.tasuki</groupId>
    <artifactId>tasuki</artifactId>
    <version>0.6.0</version>
  </parent>

  <artifactId>tasuki-sdk</artifactId>
  <description>The API for a team's own actions, and its test kit.</description>

  <properties>
    <!-- A team builds its plug-ins with the JDK that it already has. -->
    <maven.compiler.release>17</maven.compiler.release>
    <sdk.files>${project.build.directory}/${project.build.finalName}</sdk.files>
    <sdk.descriptor>META-INF/maven/${project.groupId}/${project.artifactId}</sdk.descriptor>
  </properties>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>src/main/maven</directory>
        <targetPath>${sdk.descriptor}</targetPath>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- "mvn install:install-file" reads the POM in the jar, which must be the one without a parent. -->
            <addMavenDescriptor>false</addMavenDescriptor>
            <manifestEntries>
              <Automatic-Module-Name>dev.tasuki.sdk</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!-- The launcher builds these files too. Maven's Javadoc plugin would add many downloads to its first start. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>sources-and-javadoc</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <copy file="${project.build.outputDirectory}/${sdk.descriptor}/pom.xml" tofile="${sdk.files}.pom"/>
                <uptodate property="current" targetfile="${sdk.files}-javadoc.jar">
                  <srcresources>
                    <fileset dir="${project.basedir}" includes="pom.xml,src/main/**"/>
                    <dirset dir="${project.build.sourceDirectory}"/>
                  </srcresources>
                </uptodate>
                <sequential unless:set="current">
                  <delete>
                    <fileset dir="${project.build.directory}" includes="apidocs/**,*-sources.jar,*-javadoc.jar"/>
                  </delete>
                  <java module="jdk.javadoc" classname="jdk.javadoc.internal.tool.Main" fork="true" failonerror="true" logError="true">
                    <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Duser.language=en"/>
                    <arg line="-quiet -notimestamp -noindex -nohelp -encoding UTF-8 -Xdoclint:all,-missing"/>
                    <arg line="-windowtitle 'Tasuki SDK' -doctitle 'Tasuki SDK ${project.version}'"/>
                    <arg value="--class-path=${org.jspecify:jspecify:jar}"/>
                    <arg value="--source-path=${project.build.sourceDirectory}"/>
                    <arg value="-d"/>
                    <arg value="${project.build.directory}/apidocs"/>
                    <arg line="dev.tasuki.sdk dev.tasuki.sdk.testing"/>
                  </java>
                  <!-- Ant reads this form as local time, which gives the same bytes in every time zone. -->
                  <zip destfile="${sdk.files}-sources.jar" basedir="${project.build.sourceDirectory}" modificationtime="01/01/2026 12:00 PM"/>
                  <zip destfile="${sdk.files}-javadoc.jar" basedir="${project.build.directory}/apidocs" excludes="**/fonts/**" modificationtime="01/01/2026 12:00 PM"/>
                </sequential>
                <attachartifact file="${sdk.files}-sources.jar" classifier="sources"/>
                <attachartifact file="${sdk.files}-javadoc.jar" classifier="javadoc"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>baseline</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <target>
                <delete dir="${project.build.directory}/baseline"/>
                <mkdir dir="${project.build.directory}/baseline/classes"/>
                <javac srcdir="${project.basedir}/baseline" destdir="${project.build.directory}/baseline/classes" source="17" target="17" nowarn="true" includeantruntime="false"/>
                <zip destfile="${project.build.directory}/baseline/baseline.jar" basedir="${project.build.directory}/baseline/classes"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- docs/develop/releasing.md says how the baseline moves. -->
      <plugin>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp-maven-plugin</artifactId>
        <version>1.1.0</version>
        <configuration>
          <skip>${maven.test.skip}</skip>
          <oldVersion>
            <file>
              <path>${project.build.directory}/baseline/baseline.jar</path>
            </file>
          </oldVersion>
          <parameter>
            <onlyModified>true</onlyModified>
            <ignoreMissingOldVersion>false</ignoreMissingOldVersion>
            <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
            <skipHtmlReport>true</skipHtmlReport>
            <skipMarkdownReport>true</skipMarkdownReport>
            <skipXmlReport>true</skipXmlReport>
          </parameter>
        </configuration>
        <executions>
          <execution>
            <id>binary-compatibility</id>
            <goals>
              <goal>cmp</goal>
            </goals>
          </execution>
          <execution>
            <id>source-compatibility</id>
            <goals>
              <goal>cmp</goal>
            </goals>
            <configuration>
              <parameter>
                <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
                <!-- japicmp takes a new element of an annotation for an abstract method, even if it has a default. -->
                <excludes>
                  <exclude>dev.tasuki.sdk.Action</exclude>
                  <exclude>dev.tasuki.sdk.Field</exclude>
                </excludes>
              </parameter>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
