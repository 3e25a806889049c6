<?xml version="1.0" encoding="UTF-8"?>
<testsuite xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:noNamespaceSchemaLocation="https://maven.apache.org/surefire/maven-surefire-plugin/xsd/surefire-test-report.xsd" version="3.0.2" name="SampleTest" time="1.342" tests="3" errors="0" skipped="1" failures="1" flakes="0">
  <testcase name="passes" classname="SampleTest" time="0.733">
    <system-out><![CDATA[noise of a passing test
]]></system-out>
  </testcase>
  <testcase name="fails" classname="SampleTest" time="0.162">
    <failure message="still crashing" type="org.opentest4j.AssertionFailedError"><![CDATA[org.opentest4j.AssertionFailedError: still crashing
	at org.junit.jupiter.api.AssertionUtils.fail(AssertionUtils.java:38)
	at org.junit.jupiter.api.Assertions.fail(Assertions.java:138)
	at SampleTest.fails(SampleTest.java:4)
	at java.base/java.lang.reflect.Method.invoke(Method.java:565)
	at dev.tasuki.testing.Watchdog.failureOf(Watchdog.java:113)
	at dev.tasuki.testing.Watchdog.lambda$watch$0(Watchdog.java:92)
	at java.base/java.util.concurrent.FutureTask.run(FutureTask.java:328)
	at java.base/java.lang.Thread.run(Thread.java:1474)
]]></failure>
    <system-out><![CDATA[再起動しました
]]></system-out>
    <system-err><![CDATA[WARN no answer
]]></system-err>
  </testcase>
  <testcase name="skipped" classname="SampleTest" time="0.0">
    <skipped message="void SampleTest.skipped() is @Disabled"/>
  </testcase>
</testsuite>
