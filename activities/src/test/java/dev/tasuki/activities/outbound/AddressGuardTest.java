package dev.tasuki.activities.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing here opens a connection or asks a resolver. */
final class AddressGuardTest {
  private static AddressGuard resolvingTo(String literal, boolean loopback) {
    return new AddressGuard(
        loopback, _ -> List.of(InetAddress.ofLiteral("10.0.0.1"), InetAddress.ofLiteral(literal)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "169.254.169.254",
        "169.254.170.23",
        "2852039166",
        "0.0.0.0",
        "224.0.0.1",
        "255.255.255.255",
        "100.100.100.200",
        "168.63.129.16",
        "192.0.0.192",
        "::",
        "fe80::1",
        "ff02::1",
        "fd00:ec2::254",
        "fd00:ec2::23",
        "::ffff:169.254.169.254",
        "::127.0.0.1",
        "64:ff9b::a9fe:a9fe",
        "2002:a9fe:a9fe::1"
      })
  void aNameWithOneForbiddenAddressIsRefusedEvenWhereLoopbackIsAllowed(String address) {
    assertThatThrownBy(() -> resolvingTo(address, true).resolve("name"))
        .hasMessageContaining("metadata or reserved");
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.9.9.9", "::1", "::ffff:127.0.0.1"})
  void loopbackHasToBeAllowed(String address) throws UnknownHostException {
    assertThatThrownBy(() -> resolvingTo(address, false).resolve("name"))
        .hasMessageContaining("outbound.allow-loopback");
    assertThat(resolvingTo(address, true).resolve("name")).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "172.20.0.1",
        "100.64.0.1",
        "14.0.0.1",
        "fd12::1",
        "2001:db8::1",
        "64:ff9b::c633:6401"
      })
  void privateAndPublicAddressesPass(String address) throws UnknownHostException {
    assertThat(resolvingTo(address, false).resolve("name")).hasSize(2);
  }
}
