package dev.tasuki.cli.author;

import static dev.tasuki.cli.author.ManualCommands.nested;
import static dev.tasuki.cli.author.ManualCommands.quoted;

import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the parameters of an {@code aws.call} for the AWS CLI. */
final class AwsCliOptions {
  /**
   * Options that the AWS CLI reserves or renames. In JSON input, it accepts all parameters by their
   * API names.
   */
  private static final Pattern RENAMED =
      Pattern.compile(
          "version|query|region|output|profile|endpoint|command|egress|no-.*|(min|max)-count"
              + "|ip-protocol|(from|to)-port|cidr-ip|source-security-group-.*");

  private final AwsService service;

  private AwsCliOptions(AwsService service) {
    this.service = service;
  }

  /** With a space before each option. */
  static String of(String service, String operation, Object params) {
    return AwsServices.find(service)
        .filter(known -> known.findOperation(operation).isPresent())
        .map(known -> new AwsCliOptions(known).options(operation, params))
        .orElseGet(() -> option("cli-input-json", params));
  }

  private String options(String operation, Object params) {
    Object named = withApiNames(service.shape(service.operation(operation).input()), params, false);
    // Attributes of EC2 are structures in the API and switches in the CLI.
    if (!(named instanceof Map<?, ?> fields)
        || (service.name().equals("ec2") && operation.matches("Modify.*Attribute"))
        || fields.keySet().stream().map(this::optionName).anyMatch(RENAMED.asMatchPredicate())) {
      return option("cli-input-json", named);
    }
    return fields.entrySet().stream()
        .map(field -> option(optionName(field.getKey()), field.getValue()))
        .collect(Collectors.joining());
  }

  /**
   * Replaces a secret reference with a placeholder. If pasted, the reference itself would become
   * the password.
   */
  private Object withApiNames(AwsShape shape, Object tree, boolean secret) {
    return switch (tree) {
      case Map<?, ?> map when !shape.members().isEmpty() -> entries(shape, map, secret);
      case List<?> list when shape.type() == AwsShape.Type.LIST ->
          list.stream()
              .map(one -> withApiNames(service.shape(shape.element().shape()), one, secret))
              .toList();
      case String text when secret && text.startsWith("secret:") -> "<" + text + ">";
      default -> tree;
    };
  }

  private Map<String, Object> entries(AwsShape shape, Map<?, ?> map, boolean secret) {
    boolean record = shape.type() == AwsShape.Type.STRUCTURE;
    SortedMap<String, Object> named = new TreeMap<>();
    map.forEach((key, value) -> {
      Optional<AwsShape.Member> member =
          record ? shape.member(key.toString()) : Optional.of(shape.element());
      named.put(
          member.filter(_ -> record).map(AwsShape.Member::apiName).orElse(key.toString()),
          member
              .map(one -> withApiNames(service.shape(one.shape()), value, secret || one.secret()))
              .orElse(value));
    });
    return named;
  }

  /** {@code DBClusterIdentifier} → {@code db-cluster-identifier}; {@code ARNs} is one word. */
  private String optionName(Object apiName) {
    if (service.name().equals("eks") && apiName.equals("version")) {
      return "kubernetes-version";
    }
    return apiName
        .toString()
        .replaceAll("([a-z0-9])([A-Z])", "$1-$2")
        .replaceAll("([A-Z]+)([A-Z](?!s$)[a-z])", "$1-$2")
        .toLowerCase(Locale.ROOT);
  }

  private static String option(String name, Object value) {
    return switch (value) {
      case Boolean on -> on ? " --" + name : " --no-" + name;
      case List<?> list when list.stream().noneMatch(ManualCommands::nested) ->
          " --"
              + name
              + list.stream()
                  .map(one -> " " + quoted(String.valueOf(one)))
                  .collect(Collectors.joining());
      default -> " --" + name + " " + quoted(nested(value) ? Json.write(value) : value.toString());
    };
  }
}
