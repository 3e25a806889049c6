package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodDnsTest {
  private final WrittenCluster cluster = new WrittenCluster().running("api", "").service("api");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hostNetwork: true|ERROR getaddrinfo for api failed: Name does not resolve
          dnsPolicy: Default|ERROR 2005 (HY000): Unknown server host 'api' (-2)
          dnsPolicy: None, dnsConfig: {nameservers: [192.0.2.53]}|socket.gaierror: [Errno -3] Try again
          dnsPolicy: None, dnsConfig: {nameservers: [192.0.2.53]}|Error: getaddrinfo EAI_AGAIN pay.example.com
          dnsPolicy: None, dnsConfig: {nameservers: [169.254.20.10]}|java.net.UnknownHostException: api
          dnsConfig: {options: [{name: ndots, value: '1'}]}|wget: bad address 'api.shop'
          containers: [{name: main, volumeMounts: [{name: dns, mountPath: /etc/resolv.conf}]}]|dial tcp: lookup api: no such host
          """)
  void failedLookupsPointAtThePodsOwnSettings(String spec, String line) {
    cluster.running("web", spec);
    assertThat(cluster.causes("")).isEmpty();
    cluster.logging("web", line);
    assertThat(cluster.causes(""))
        .singleElement()
        .asString()
        .startsWith("dns-policy Deployment/web");
    cluster.crashing("web");
    assertThat(cluster.causes("Deployment/web"))
        .singleElement()
        .asString()
        .startsWith("dns-policy Deployment/web");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dnsPolicy: Default",
        "dnsPolicy: None, dnsConfig: {nameservers: [192.0.2.53]}",
        "dnsConfig: {options: [{name: ndots, value: '1'}]}"
      })
  void oneUnknownOutsideNameIsNotPutDownToTheSettings(String spec) {
    cluster.running("web", spec).logging("web", "Error: getaddrinfo ENOTFOUND pay.example.com");
    assertThat(cluster.causes("")).containsExactly("dependency Deployment/web manual");
  }

  @Test
  void aBlockedLookupIsNamedBeforeTheBlockedCall() {
    cluster
        .running("web", "")
        .logging("web", "ERROR GET http://api:80 timed out")
        .with("NetworkPolicy/closed", "spec: {podSelector: {}, policyTypes: [Egress]}");
    assertThat(cluster.finding("Deployment/web"))
        .containsSubsequence("blocks egress", "DNS on port 53", "blocks egress", "port 80");
  }
}
