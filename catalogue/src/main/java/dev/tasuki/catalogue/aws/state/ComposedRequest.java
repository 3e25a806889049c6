package dev.tasuki.catalogue.aws.state;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.aws.ReadMetric;
import java.util.Map;
import java.util.TreeMap;

/** One request of a {@link ComposedRead}. */
public sealed interface ComposedRequest {
  /** The name under which a test answers it. It is as stable as the id of a step. */
  String name();

  /** The action that would send this request alone. A test writes the answer in its form. */
  default String action() {
    return this instanceof Call ? CallAws.CONTRACT.name() : ReadMetric.CONTRACT.name();
  }

  ContractFacts facts();

  /**
   * As by {@code aws.call}.
   *
   * @param firstOnly only the first item of its list is needed; otherwise a list that was cut fails
   *     the read
   */
  record Call(String name, String service, String operation, boolean firstOnly)
      implements ComposedRequest {
    private static final int MOST_ITEMS = 1_000;

    Call(String name, String service, String operation) {
      this(name, service, operation, false);
    }

    public int limit() {
      return firstOnly ? 1 : MOST_ITEMS;
    }

    @Override
    public ContractFacts facts() {
      return CallAws.CONTRACT.facts(
          new TreeMap<>(Map.of("service", service, "operation", operation)));
    }
  }

  /** A metric read, equivalent to {@code aws.metric}. */
  record Metric(String name) implements ComposedRequest {
    @Override
    public ContractFacts facts() {
      return ReadMetric.CONTRACT.facts(new TreeMap<>());
    }
  }
}
