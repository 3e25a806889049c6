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
   * @param first how many items of its list are needed; 0 for all, and then a list that was cut
   *     fails the read
   */
  record Call(String name, String service, String operation, int first) implements ComposedRequest {
    private static final int MOST_ITEMS = 1_000;

    Call(String name, String service, String operation) {
      this(name, service, operation, 0);
    }

    public int limit() {
      return firstOnly() ? first : MOST_ITEMS;
    }

    public boolean firstOnly() {
      return first > 0;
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
