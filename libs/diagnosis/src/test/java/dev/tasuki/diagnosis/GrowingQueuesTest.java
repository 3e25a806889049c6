package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.MeasuredShop.step;
import static dev.tasuki.diagnosis.MetricRulesTest.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.metrics.Signal;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

/** Queues of the shop's Redis, beside healthy twins. */
final class GrowingQueuesTest {
  private static double grows(double ago) {
    return 3 + 200 * Math.max(0, 6 - ago);
  }

  private static MeasuredShop queue(MeasuredShop shop, String name, DoubleUnaryOperator backlog) {
    return shop.asking("").with(Signal.BACKLOG, "redis", name, backlog);
  }

  private static MeasuredShop readByPayments(MeasuredShop shop, DoubleUnaryOperator backlog) {
    return queue(shop, "invoices", backlog)
        .labelling("invoices", "group=billing")
        .setting(
            "Deployment/payments",
            "/spec/template/spec/containers/0/env",
            "[{'name':'GROUP','value':'billing'}]");
  }

  @Test
  void aGrowingBacklogIsHarmAndPointsAtItsConsumer() {
    expect(
        shop -> readByPayments(shop, GrowingQueuesTest::grows), "slow Deployment/payments manual");
    Diagnose.Output found =
        Diagnoser.of(readByPayments(new MeasuredShop(1), GrowingQueuesTest::grows).snapshot());
    assertThat(found.harmed()).isTrue();
    assertThat(found.harm().english()).contains("invoices", "billing");
  }

  @Test
  void onlyAReleaseAtItsBeginningIsBlamed() {
    expect(
        shop -> readByPayments(shop, GrowingQueuesTest::grows).released("payments", 6),
        "slow Deployment/payments roll-back");
    expect(
        shop -> readByPayments(shop, GrowingQueuesTest::grows).released("payments", 25),
        "slow Deployment/payments manual");
  }

  @Test
  void aKnownFaultOfTheConsumerIsTheOnlyCause() {
    expect(
        shop ->
            readByPayments(shop, GrowingQueuesTest::grows)
                .slow(1, "payments")
                .with(Signal.THROTTLED, "payments", step(.05, 5, .8))
                .setting("Pod/payments", "/spec/containers/0/resources/limits/cpu", "'200m'"),
        "cpu-throttled Deployment/payments raise-cpu");
    expect(
        shop ->
            readByPayments(shop, GrowingQueuesTest::grows)
                .setting("Deployment/payments", "/spec/replicas", "0"),
        "scaled-to-zero Deployment/payments set-field");
  }

  @Test
  void withoutAKnownConsumerTheQueueIsNamed() {
    expect(
        shop ->
            queue(shop, "invoices", ago -> 10 * Math.max(0, 2 - ago))
                .with(Signal.CONSUMERS, "redis", "invoices", step(2, 2, 0)),
        "slow Deployment/redis manual");
  }

  @Test
  void aLongQueueABurstBatchesAndADrainingQueueAreNoHarm() {
    expect(shop -> readByPayments(shop, _ -> 50_000));
    expect(shop -> readByPayments(shop, ago -> 900 * Math.max(0, 1 - ago)));
    expect(shop -> readByPayments(shop, ago -> 200 * (8 - ago % 8)));
    expect(shop ->
        readByPayments(shop, ago -> ago > 1 ? 200 * Math.max(0, 20 - ago) : 3400 + 400 * ago));
  }

  @Test
  void aQueueThatNobodyShouldReadOrThatIsAnothersIsNoHarm() {
    expect(shop -> queue(shop, "invoices.dlq", GrowingQueuesTest::grows));
    expect(shop ->
        queue(shop, "audit", GrowingQueuesTest::grows)
            .with(Signal.CONSUMERS, "redis", "audit", _ -> 0));
    expect(shop -> readByPayments(shop, GrowingQueuesTest::grows).asking("Deployment/cart"));
  }
}
