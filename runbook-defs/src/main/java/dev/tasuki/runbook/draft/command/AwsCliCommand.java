package dev.tasuki.runbook.draft.command;

import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The aws.call that does what a line for the AWS CLI does, by AWS's model of the operation. */
record AwsCliCommand(Draft draft, ShellSettings settings) {
  private static final Pattern OWN_WITH_VALUE =
      Pattern.compile("region|profile|output|query|color|max-items|cli-input-json");
  private static final Pattern OWN_SWITCH = Pattern.compile("no-cli-pager|no-cli-auto-prompt");

  /** The CLI's {@code s3} has commands of its own, which are no operations. */
  private static final Map<String, String> SERVICES =
      Map.of("s3api", "s3", "s3", "", "configservice", "config", "deploy", "codedeploy");

  /**
   * The words of a line.
   *
   * @param own options of the CLI itself
   * @param options of the operation
   */
  private record CliLine(
      List<String> command, Map<String, String> own, Map<String, List<String>> options) {}

  List<DraftStep> steps(List<String> words) {
    CliLine line = split(words);
    DraftStep step = call(line);
    if (line.own().containsKey("query")) {
      if (settings.exact()) {
        throw new NotUnderstoodException("draft.why.option", "--query");
      }
      step.decide(draft.text("draft.todo.filter", "--query " + line.own().get("query")));
    }
    return List.of(step);
  }

  private static CliLine split(List<String> words) {
    CliLine line = new CliLine(new ArrayList<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
    List<String> values = line.command();
    int at = 1;
    while (at < words.size()) {
      String word = words.get(at++);
      if (!word.startsWith("--")) {
        if (word.matches("-[A-Za-z].*")) {
          throw new NotUnderstoodException("draft.why.option", word);
        }
        values.add(word);
        continue;
      }
      String[] parts = word.substring(2).split("=", 2);
      boolean twice = line.own().containsKey(parts[0]) || line.options().containsKey(parts[0]);
      boolean own = OWN_WITH_VALUE.matcher(parts[0]).matches();
      if (twice || (own && parts.length == 1 && at == words.size())) {
        throw new NotUnderstoodException("draft.why.option", word);
      }
      values = line.command();
      if (own) {
        line.own().put(parts[0], parts.length > 1 ? parts[1] : words.get(at++));
      } else if (!OWN_SWITCH.matcher(parts[0]).matches()) {
        values = new ArrayList<>(List.of(parts).subList(1, parts.length));
        line.options().put(parts[0], values);
      }
    }
    return line;
  }

  private DraftStep call(CliLine line) {
    List<String> command = line.command();
    if (command.size() < 2) {
      throw new NotUnderstoodException("draft.why.command", "aws " + String.join(" ", command));
    }
    String service = SERVICES.getOrDefault(command.getFirst(), command.getFirst());
    if (service.isEmpty()) {
      throw new NotUnderstoodException("draft.why.operation", command.getFirst(), command.get(1));
    }
    boolean waits = command.get(1).equals("wait") && command.size() > 2;
    Map<String, Object> more = new LinkedHashMap<>();
    ImportedAwsCall call =
        waits
            ? waiter(service, command.get(2), more)
            : ImportedAwsCall.of(draft, service, command.get(1));
    if (command.size() > (waits ? 3 : 2)) {
      throw new NotUnderstoodException("draft.why.option", command.getLast());
    }
    Map<Object, Object> given = new LinkedHashMap<>();
    String json = line.own().get("cli-input-json");
    if (json != null) {
      if (!(JsonArgument.read(json) instanceof Map<?, ?> fields) || !line.options().isEmpty()) {
        throw new NotUnderstoodException("draft.why.option", "--cli-input-json");
      }
      given.putAll(fields);
    }
    if (service.equals("ec2")
        && command.get(1).matches("(authorize|revoke)-security-group-(in|e)gress")) {
      SecurityGroupRule.takeFrom(line.options())
          .ifPresent(rule -> given.put("IpPermissions", List.of(rule)));
    }
    line.options().forEach((name, values) -> option(call, name, values, given));
    own(line, "region").ifPresent(region -> more.put("region", region));
    own(line, "max-items").ifPresent(most -> more.put("limit", draft.parameters().number(most)));
    DraftStep step = call.step(command.getLast(), given, more);
    own(line, "profile").ifPresent(profile -> settings.direct(step, "account", profile));
    return step;
  }

  private static Optional<String> own(CliLine line, String name) {
    return Optional.ofNullable(line.own().get(name));
  }

  private ImportedAwsCall waiter(String serviceName, String name, Map<String, Object> more) {
    for (AwsService service : AwsServices.find(serviceName).stream().toList()) {
      for (String operation : service.operationNames()) {
        if (!operation.matches("(Describe|Get|Head|List).*")) {
          continue;
        }
        for (AwsOperation.Waiter waiter : service.operation(operation).waiters()) {
          if (ImportedAwsCall.letters(waiter.name()).equals(ImportedAwsCall.letters(name))) {
            more.put("waiter", waiter.name());
            return new ImportedAwsCall(draft, service, service.operation(operation));
          }
        }
      }
    }
    throw new NotUnderstoodException("draft.why.operation", serviceName, name);
  }

  private static void option(
      ImportedAwsCall call, String name, List<String> values, Map<Object, Object> given) {
    AwsShape input = call.input();
    boolean renamed = call.service().name().equals("eks") && name.equals("kubernetes-version");
    Optional<AwsShape.Member> named = ImportedAwsCall.member(input, renamed ? "version" : name);
    // --no-force sets Force to false, and --reboot does so with NoReboot.
    String opposite = name.startsWith("no-") ? name.substring("no-".length()) : "no-" + name;
    AwsShape.Member member =
        named
            .or(() -> ImportedAwsCall.member(input, opposite).filter(_ -> values.isEmpty()))
            .filter(one -> !one.name().equals("dryRun") && !given.containsKey(one.apiName()))
            .orElseThrow(() -> new NotUnderstoodException("draft.why.option", "--" + name));
    if (member.secret()) {
      throw new NotUnderstoodException("draft.why.secret");
    }
    AwsShape shape = call.service().shape(member.shape());
    // Attributes of EC2 are switches or plain values in the CLI.
    boolean attribute =
        call.service().name().equals("ec2")
            && shape.type() == AwsShape.Type.STRUCTURE
            && shape.members().size() == 1
            && shape.member("value").isPresent()
            && values.stream().noneMatch(one -> one.contains("=") || one.startsWith("{"));
    AwsShape inner = attribute ? call.service().shape(shape.element().shape()) : shape;
    Object value;
    if (inner.type() == AwsShape.Type.BOOLEAN && values.isEmpty()) {
      value = named.isPresent();
    } else if (inner.type() == AwsShape.Type.LIST && !values.isEmpty()) {
      AwsShape item = call.service().shape(inner.element().shape());
      value =
          values.size() == 1 && values.getFirst().strip().startsWith("[")
              ? JsonArgument.read(values.getFirst())
              : values.stream().map(one -> value(item, one)).toList();
    } else if (values.size() == 1 && inner.type() != AwsShape.Type.BOOLEAN) {
      value = value(inner, values.getFirst());
    } else {
      throw new NotUnderstoodException(
          "draft.why.option", "--" + name + " " + String.join(" ", values));
    }
    given.put(member.apiName(), attribute ? Map.of("Value", value) : value);
  }

  private static Object value(AwsShape shape, String text) {
    if (text.matches("(?s)(.*@=)?fileb?://.*")) {
      throw new NotUnderstoodException("draft.why.file", text);
    }
    if (shape.type() != AwsShape.Type.STRUCTURE && shape.type() != AwsShape.Type.MAP) {
      return text;
    }
    return text.strip().startsWith("{") ? JsonArgument.read(text) : AwsShorthand.read(text);
  }
}
