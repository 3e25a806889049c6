package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.aws.operation.AwsShape.Member;
import dev.tasuki.catalogue.aws.operation.ReviewedRow.RowRead;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The read that shows approvers the values that a change replaces: that of the row's facts, or else
 * the one that AWS names after the same thing, as {@code DescribeDBClusters} for {@code
 * ModifyDBCluster}. No approval rests on it.
 */
public final class PresentRead {
  private static final Pattern SETS = Pattern.compile("(?:Modify|Update|Set|Put)([A-Z]\\w+)");

  private PresentRead() {}

  /** Empty for an operation that sets no values, and where no read takes the thing's name. */
  public static Optional<RowRead> of(AwsService service, String operation) {
    Matcher sets = SETS.matcher(operation);
    if (!sets.matches()) {
      return Optional.empty();
    }
    String thing = sets.group(1);
    return service
        .row(operation)
        .facts()
        .map(ReviewedRow.FactsRead::read)
        .or(() ->
            Stream.of("Describe" + thing, "Get" + thing, "Describe" + thing + "s")
                .flatMap(name -> service.findOperation(name).stream())
                .filter(read -> isAllowedRead(service.row(read.name())))
                .flatMap(read -> asked(service, service.operation(operation), read).stream())
                .findFirst());
  }

  private static boolean isAllowedRead(ReviewedRow row) {
    return !row.risk().changes() && row.refused().isEmpty();
  }

  /**
   * Builds the read from the string parameters that it shares with the change. The change must
   * require at least one of them.
   */
  private static Optional<RowRead> asked(
      AwsService service, AwsOperation change, AwsOperation read) {
    List<Member> texts =
        service.shape(change.input()).members().stream()
            .filter(one -> !one.secret() && is(service, one, AwsShape.Type.STRING))
            .toList();
    SortedMap<String, Object> with = new TreeMap<>();
    boolean named = false;
    for (Member wanted : service.shape(read.input()).members()) {
      boolean list = is(service, wanted, AwsShape.Type.LIST);
      Optional<Member> given =
          texts.stream()
              .filter(one -> wanted.name().equals(one.name() + (list ? "s" : "")))
              .filter(one -> one.required() || !(list || wanted.required()))
              .findFirst();
      if (given.isPresent()) {
        String value =
            "${params.%s%s}".formatted(given.get().required() ? "" : "?", given.get().name());
        with.put(wanted.name(), list ? List.of(value) : value);
        named |= given.get().required();
      } else if (wanted.required()) {
        return Optional.empty();
      }
    }
    return named ? Optional.of(new RowRead(read.name(), with, List.of())) : Optional.empty();
  }

  private static boolean is(AwsService service, Member member, AwsShape.Type type) {
    return service.shape(member.shape()).type() == type;
  }
}
