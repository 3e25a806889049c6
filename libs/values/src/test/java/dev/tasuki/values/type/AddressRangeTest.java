package dev.tasuki.values.type;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddressRangeTest {
  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/23, 10.0.1.255, true",
    "10.0.0.0/23, 10.0.2.0, false",
    "10.0.0.7/32, 10.0.0.7, true",
    "10.0.0.7/32, 10.0.0.6, false",
    "0.0.0.0/0, 255.255.255.255, true",
    "0.0.0.0/0, fd00::1, false",
    "fd00::/8, fdff::1, true"
  })
  void aRangeHoldsTheAddressesOfItsFamilyWithItsPrefix(String range, String address, boolean held) {
    assertThat(AddressRange.of(range).holds(InetAddress.ofLiteral(address))).isEqualTo(held);
  }
}
