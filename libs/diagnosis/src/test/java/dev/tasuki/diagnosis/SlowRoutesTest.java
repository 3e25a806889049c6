package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.MeasuredShop.step;
import static dev.tasuki.diagnosis.MetricRulesTest.expect;
import static java.lang.Double.NaN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

/** What a workload's own histogram shows, beside healthy twins. */
final class SlowRoutesTest {
  private static final String SLOW_API = "slow Deployment/api manual";

  private static String cause(MeasuredShop shop) {
    Diagnose.Output found = Diagnoser.of(shop.snapshot());
    assertThat(found.harmed()).isTrue();
    return found.causes().getFirst().summary().english();
  }

  @Test
  void theRouteAndTheLabelThatBecameSlowAreNamed() {
    assertThat(
            cause(
                new MeasuredShop(1)
                    .timed("api", "route=/export,region=eu", _ -> 4)
                    .timed("api", "route=/quote,region=us", _ -> .05)
                    .timed("api", "route=/quote,region=eu", step(.05, 5, 1))))
        .contains("region=\"eu\", route=\"/quote\"");
  }

  @Test
  void aLabelWhoseValuesAllBecameSlowIsNotNamed() {
    assertThat(
            cause(
                new MeasuredShop(1)
                    .timed("api", "route=/quote,region=us", step(.05, 5, 1))
                    .timed("api", "route=/quote,region=eu", step(.05, 5, 1.2))))
        .contains("/quote")
        .doesNotContain("region");
  }

  @Test
  void aSlowRouteThatIsUsedMoreASpikeAFewRequestsAndARecoveryAreNoCause() {
    for (String label : List.of("route", "kind")) {
      expect(shop ->
          shop.timed("api", label + "=quote", _ -> .05)
              .timed("api", label + "=export", step(.01, 5, 3), _ -> 4));
    }
    expect(shop -> shop.timed("api", "route=/quote", step(.05, .4, 3)));
    expect(shop -> shop.timed("api", "route=/quote", _ -> .03, step(.05, 5, 3)));
    expect(shop -> shop.timed("api", "route=/quote", ago -> ago < 5 && ago > .7 ? 3 : .05));
    expect(shop -> shop.timed("api", "route=/healthz", step(.05, 5, 3)));
    expect(shop ->
        shop.timed("api", "route=/quote,code=503", step(.01, 5, NaN))
            .timed("api", "route=/quote,code=200", step(NaN, 5, .4)));
  }

  @Test
  void aCallerThatWaitsIsNotBlamed() {
    expect(
        shop ->
            shop.timed("web", "route=/", step(.1, 5, 1))
                .timed("api", "route=/quote", step(.05, 5, 1)),
        SLOW_API);
  }

  @Test
  void aSlowerReleaseIsRolledBackWithOrWithoutALabel() {
    expect(shop -> releases(shop, _ -> .05, _ -> .8), "slow Deployment/api roll-back");
    expect(
        shop -> shop.released("api", 5).timed("api", "route=/quote", step(.05, 5, .8)),
        "slow Deployment/api roll-back");
    assertThat(cause(releases(new MeasuredShop(1), _ -> .05, _ -> .8))).contains("version=\"2\"");
  }

  @Test
  void aReleaseThatIsFasterWarmsUpOrCameAtAnotherTimeIsInnocent() {
    expect(shop -> releases(shop, _ -> .8, _ -> .05));
    expect(shop ->
        shop.released("api", 1).timed("api", "route=/quote", ago -> ago > 1 ? .05 : .3 + ago));
    expect(shop -> releases(shop, step(.05, 13, .8), _ -> .8), SLOW_API);
    expect(shop -> releases(shop, _ -> .05, step(.05, 4, .8)), SLOW_API);
  }

  private static MeasuredShop releases(
      MeasuredShop shop, DoubleUnaryOperator first, DoubleUnaryOperator second) {
    return shop.released("api", 9)
        .timed("api", "route=/quote,version=1", ago -> ago > 9 ? first.applyAsDouble(ago) : NaN)
        .timed("api", "route=/quote,version=2", ago -> ago > 9 ? NaN : second.applyAsDouble(ago));
  }

  @Test
  void withoutAPastADifferenceWithinARouteCountsOnlyForTheWorkloadThatIsAskedAbout() {
    expect(shop -> differing(shop, "carrier", 3).asking("Deployment/api"), SLOW_API);
    expect(shop -> differing(shop, "carrier", 3).asking(""));
    expect(shop -> differing(shop, "carrier", 30).asking("Deployment/api"));
    expect(shop -> differing(shop, "cache", 3).asking("Deployment/api"));
    expect(shop -> differing(shop, "method", 3).asking("Deployment/api"));
    assertThat(Diagnoser.of(differing(new MeasuredShop(1), "carrier", 30).snapshot()).leads())
        .anyMatch(lead -> lead.summary().english().contains("carrier=\"b\""));
  }

  private static MeasuredShop differing(MeasuredShop shop, String label, int minutes) {
    return shop.timed("api", "route=/quote," + label + "=a", step(NaN, minutes, .05))
        .timed("api", "route=/quote," + label + "=b", step(NaN, minutes, .9));
  }
}
