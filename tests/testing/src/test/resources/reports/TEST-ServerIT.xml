<?xml version="1.0" encoding="UTF-8"?>
<testsuite xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:noNamespaceSchemaLocation="https://maven.apache.org/surefire/maven-failsafe-plugin/xsd/failsafe-test-report.xsd" version="3.0.2" name="ServerIT" time="0.324" tests="1" errors="1" skipped="0" failures="0" flakes="0">
  <testcase name="initializationError" classname="ServerIT" time="0.324">
    <error message="no server" type="java.lang.IllegalStateException"><![CDATA[java.lang.IllegalStateException: no server
	at ServerIT.start(ServerIT.java:3)
	at java.base/java.lang.reflect.Method.invoke(Method.java:565)
	at dev.tasuki.testing.Watchdog.failureOf(Watchdog.java:113)
	at dev.tasuki.testing.Watchdog.lambda$watch$0(Watchdog.java:92)
	at java.base/java.util.concurrent.FutureTask.run(FutureTask.java:328)
	at java.base/java.lang.Thread.run(Thread.java:1474)
]]></error>
    <system-out><![CDATA[starting the server
]]></system-out>
  </testcase>
</testsuite>
