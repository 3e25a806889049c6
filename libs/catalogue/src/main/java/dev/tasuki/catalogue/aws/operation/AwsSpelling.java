package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Gives fields that are written as in AWS's documentation ({@code DBClusterIdentifier}) their names
 * in runbooks. It happens when a file is read, so checks, limits and approvals know one spelling.
 * Keys of maps, such as the names of tags, are data and stay.
 */
public final class AwsSpelling {
  /** Matches keys that may need respelling. No model is loaded for a call without such a key. */
  private static final Pattern NOT_OURS = Pattern.compile("^[A-Z]|[A-Z]{2}|_|\\d[a-z]");

  private final AwsService service;
  private final Problems problems;

  private AwsSpelling(AwsService service, Problems problems) {
    this.service = service;
    this.problems = problems;
  }

  /** A file, with the parameters of each {@code aws.call} in it. */
  public static Mapping inCalls(Mapping node, Problems problems) {
    boolean call = text(node, "action").equals("aws.call");
    return values(
        node,
        entry ->
            call && entry.name().equals("with") && entry.value() instanceof Mapping with
                ? inInput(with, text(with, "service"), text(with, "operation"), problems)
                : below(entry.value(), problems));
  }

  private static YamlNode below(YamlNode node, Problems problems) {
    return switch (node) {
      case Mapping map -> inCalls(map, problems);
      case Listing list ->
          new Listing(list.place(), list.items().stream().map(i -> below(i, problems)).toList());
      case Scalar _, YamlNode.Nothing _ -> node;
    };
  }

  /** The inputs of one call; as they are, if the operation is not known. */
  public static Mapping inInput(Mapping with, String service, String operation, Problems problems) {
    return values(
        with,
        entry ->
            entry.name().equals("params")
                ? of(entry.value(), service, operation, AwsOperation::input, problems)
                : entry.value());
  }

  /** A test's answer; as it is, if the type is not that of an operation's answer. */
  public static YamlNode inAnswer(YamlNode answer, ValueType type, Problems problems) {
    String[] path =
        type instanceof ValueType.Structure record ? record.name().split("\\.", -1) : new String[0];
    return path.length == 3 && path[0].equals("aws")
        ? of(answer, path[1], path[2], AwsOperation::output, problems)
        : answer;
  }

  private static YamlNode of(
      YamlNode node,
      String service,
      String operation,
      Function<AwsOperation, String> shape,
      Problems problems) {
    if (!mayNeedIt(node)) {
      return node;
    }
    return AwsServices.find(service)
        .flatMap(model ->
            model
                .findOperation(operation)
                .map(found -> new AwsSpelling(model, problems).value(node, shape.apply(found))))
        .orElse(node);
  }

  private static boolean mayNeedIt(YamlNode node) {
    return switch (node) {
      case Mapping map ->
          map.entries().stream()
              .anyMatch(entry -> NOT_OURS.matcher(entry.name()).find() || mayNeedIt(entry.value()));
      case Listing list -> list.items().stream().anyMatch(AwsSpelling::mayNeedIt);
      case Scalar _, YamlNode.Nothing _ -> false;
    };
  }

  private YamlNode value(YamlNode node, String name) {
    AwsShape shape = service.shape(name);
    return switch (node) {
      case Mapping map when shape.type() == AwsShape.Type.STRUCTURE -> structure(map, shape);
      case Mapping map when shape.type() == AwsShape.Type.MAP ->
          values(map, entry -> value(entry.value(), shape.element().shape()));
      case Listing list when shape.type() == AwsShape.Type.LIST ->
          new Listing(
              list.place(),
              list.items().stream().map(item -> value(item, shape.element().shape())).toList());
      default -> node;
    };
  }

  private Mapping structure(Mapping map, AwsShape shape) {
    List<Entry> entries = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Entry entry : map.entries()) {
      Entry ours =
          member(shape, entry.name())
              .map(one -> new Entry(key(entry.key(), one), value(entry.value(), one.shape())))
              .orElse(entry);
      if (names.add(ours.name())) {
        entries.add(ours);
      } else {
        problems.error(
            RunbookError.KEY_REPEATED, entry.key().place(), Text.of("key.twice", ours.name()));
      }
    }
    return new Mapping(map.place(), entries);
  }

  private static Optional<AwsShape.Member> member(AwsShape shape, String name) {
    return shape
        .member(name)
        .or(() -> shape.members().stream().filter(one -> one.apiName().equals(name)).findFirst());
  }

  private static Scalar key(Scalar written, AwsShape.Member member) {
    return new Scalar(
        written.place(), member.name(), written.style(), member.name(), written.layout());
  }

  private static Mapping values(Mapping map, Function<Entry, YamlNode> value) {
    return new Mapping(
        map.place(),
        map.entries().stream().map(entry -> new Entry(entry.key(), value.apply(entry))).toList());
  }

  private static String text(Mapping map, String key) {
    return map.entry(key).map(Entry::value).orElse(map) instanceof Scalar text ? text.text() : "";
  }
}
