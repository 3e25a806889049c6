package dev.tasuki.configuration.incident;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ServiceTierTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "tier-1",
        "Tier 1",
        "tier1",
        "T1",
        "Tier-1",
        "1",
        "TIER_01",
        "Ｔｉｅｒ　１",
        "ティア１",
        " tier – 1 "
      })
  void aTierIsTheSameHoweverItIsWritten(String text) {
    assertThat(ServiceTier.of(text)).contains(new ServiceTier(1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "gold", "frontend", "tier", "-1", "1.5", "tier 1 or 2", "99999999999"})
  void otherTextIsNoTier(String text) {
    assertThat(ServiceTier.of(text)).isEmpty();
  }
}
