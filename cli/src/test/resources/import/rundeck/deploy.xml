<?xml version="1.0" encoding="UTF-8"?>
<joblist>
  <job>
    <name>Deploy</name>
    <group>shop</group>
    <uuid>7d0e6f0a-0000-4000-8000-000000000001</uuid>
    <description>Installs a release on the web servers.</description>
    <loglevel>INFO</loglevel>
    <timeout>3h</timeout>
    <timeZone>Asia/Tokyo</timeZone>
    <scheduleEnabled>true</scheduleEnabled>
    <schedule>
      <time hour='02' minute='30' seconds='0' />
      <month month='*' />
      <weekday day='2-6' />
      <year year='*' />
    </schedule>
    <notification>
      <onfailure><email recipients='sre@example.com' /></onfailure>
    </notification>
    <context>
      <options preserveOrder='true'>
        <option name='version' required='true' value='1.10' regex='[0-9.]+' />
        <option name='ring' enforcedvalues='true' values='canary,all' />
        <option name='units' multivalued='true' delimiter=',' enforcedvalues='true' values='web,jobs' value='web' />
        <option name='db-pass' secure='true' valueExposed='true' storagePath='keys/shop/db' />
      </options>
    </context>
    <dispatch>
      <threadcount>3</threadcount>
      <keepgoing>true</keepgoing>
      <excludePrecedence>true</excludePrecedence>
      <rankOrder>ascending</rankOrder>
    </dispatch>
    <nodefilters><filter>tags: web</filter></nodefilters>
    <sequence keepgoing='false' strategy='node-first'>
      <command>
        <description>Read the release</description>
        <exec>echo RUNDECK:DATA:old=$(cat /srv/version)</exec>
        <plugins>
          <LogFilter type='key-value-data'>
            <config>
              <logData>false</logData>
              <regex>^RUNDECK:DATA:\s*([^\s]+?)\s*=\s*(.+)$</regex>
            </config>
          </LogFilter>
        </plugins>
      </command>
      <command>
        <description>Install</description>
        <script><![CDATA[#!/bin/bash
install-shop '@option.version@' --from "@data.old@" --ring "$1" --on @node.name@]]></script>
        <scriptargs>${option.ring}</scriptargs>
        <scriptinterpreter argsquoted='false'>sudo -u shop</scriptinterpreter>
        <errorhandler>
          <exec>install-shop ${data.old} --after ${result.resultCode}</exec>
        </errorhandler>
      </command>
      <command>
        <jobref>
          <arg line='-text "now ${option.version}"' />
          <uuid>7d0e6f0a-0000-4000-8000-000000000002</uuid>
        </jobref>
      </command>
      <command>
        <node-step-plugin type='copyfile'>
          <configuration>
            <entry key='sourcePath' value='/a' />
            <entry key='destinationPath' value='/b' />
          </configuration>
        </node-step-plugin>
      </command>
    </sequence>
  </job>
  <job>
    <name>Announce</name>
    <group>shop</group>
    <uuid>7d0e6f0a-0000-4000-8000-000000000002</uuid>
    <description></description>
    <loglevel>INFO</loglevel>
    <retry delay='10s'>2</retry>
    <context>
      <options><option name='text' required='true' /></options>
    </context>
    <sequence keepgoing='true' strategy='node-first'>
      <command><exec>announce ${option.text} --by ${job.username}</exec></command>
      <command><exec>kubectl -n shop rollout restart deployment/banner</exec></command>
    </sequence>
  </job>
</joblist>
