package dev.tasuki.configuration.policy;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Reads a rule of {@code policy.one-off}. */
final class OneOffRuleReader {
  private static final ValueForm<String> OPERATION =
      ValueForms.matching(
          "[a-z][a-z0-9-]{1,62} (?:\\*|[A-Z][A-Za-z0-9]{0,126}\\*?)",
          Text.of("one-off.rule.operation"),
          Text.of("write.two-examples", "autoscaling SetDesiredCapacity", "ec2 Describe*"));

  private OneOffRuleReader() {}

  /**
   * Reads one rule.
   *
   * @param ofMissingPlugin reads a name that the catalogue lacks, if a plug-in may still bring it
   */
  static OneOffRule rule(
      Binder in, Catalogue catalogue, Optional<ValueForm<String>> ofMissingPlugin) {
    OneOffRule rule =
        new OneOffRule(
            in.requiredValues("who", (who, _) -> ValueForms.declared(kindOf(who)).read(who, in)),
            in.requiredValues("targets", OneOffRuleReader::target),
            in.values("actions", (name, _) -> action(name, in, catalogue, ofMissingPlugin)),
            in.values("operations", OPERATION),
            in.named(
                "runners",
                Text.of("one-off.rule.runner"),
                name -> Text.of("subject.quoted", name),
                (_, runner) ->
                    new OneOffRule.Scripts(
                        runner.yaml().text("identity"), runner.texts("secrets"))),
            in.requiredValues("approvers", ValueForms.declared(Kind.GROUP)),
            in.yaml().bool("break-glass").orElse(false));
    in.refuseEmpty("approvers", Text.of("policy.no-approver"), Text.of("policy.no-approver.hint"));
    OneOffRule.REVEALING.forEach((change, read) -> {
      if (rule.allowsAction(change) && !rule.allowsAction(read)) {
        in.refuse(
            "actions",
            Text.of("one-off.rule.revealing", change),
            Text.of("one-off.rule.revealing.hint", read));
      }
    });
    return rule;
  }

  private static Kind kindOf(Scalar who) {
    if (who.text().startsWith(ApiSettings.CLIENT)) {
      return Kind.CLIENT;
    }
    return who.text().startsWith("@") ? Kind.GROUP : Kind.MEMBER;
  }

  private static Optional<String> target(Scalar name, Binder in) {
    return name.text().equals(Target.none().name())
        ? Optional.of(name.text())
        : ValueForms.declared(Kind.TARGET).read(name, in);
  }

  private static Optional<String> action(
      Scalar name, Binder in, Catalogue catalogue, Optional<ValueForm<String>> ofMissingPlugin) {
    String written = name.text();
    Text expected = Text.of("one-off.rule.action");
    if (OneOffRule.hasOwnKey(written)) {
      return in.isNo(name, expected, Text.of("one-off.rule.own-key.hint"));
    }
    if (!written.matches("[^*]+(?:\\.\\*)?")) {
      return in.isNo(
          name, expected, Text.of("write.two-examples", "kubernetes.scale", "kubernetes.*"));
    }
    List<String> known = catalogue.all().stream().map(ActionContract::name).toList();
    if (known.stream().anyMatch(action -> OneOffRule.fits(written, action))) {
      return Optional.of(written);
    }
    return ofMissingPlugin.isPresent()
        ? ofMissingPlugin.get().read(name, in)
        : in.isNo(
            name,
            expected,
            NearestName.hint(written, known, Text.of("known.actions"))
                .orElse(Text.of("write.two-examples", "kubernetes.scale", "kubernetes.*")));
  }
}
