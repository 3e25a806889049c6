package dev.tasuki.runbook.iam;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.values.json.Json;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The roles of one account with their policies, for CloudFormation and for Terraform. */
public final class RoleTemplates {
  static final String POLICY_PATH = "/tasuki/";

  private static final String WORKER = "ARN of the role or user that Tasuki's workers run as";

  /** {@code identity} is {@code Read} or {@code Change}. */
  private record TemplateRole(
      String identity, AccountRole role, List<Map<String, Object>> policies) {}

  private final Account account;
  private final Optional<String> addition;
  private final List<TemplateRole> roles = new ArrayList<>();

  public RoleTemplates(LeastRights rights) {
    this(rights, Optional.empty());
  }

  /**
   * Prepares the templates.
   *
   * @param addition if present, they only attach policies of this name to roles that exist. The
   *     roles' names are then inputs without a default, so the command that deploys the roles
   *     themselves fails with such a template, and does not delete them.
   */
  public RoleTemplates(LeastRights rights, Optional<String> addition) {
    this.addition = addition;
    account = rights.account();
    account
        .read()
        .ifPresent(role -> roles.add(new TemplateRole("Read", role, rights.read().policies())));
    account
        .change()
        .ifPresent(role -> roles.add(new TemplateRole("Change", role, rights.change().policies())));
  }

  /** The worker's ARN and the external ids are parameters, so no secret is in it. */
  public Map<String, Object> cloudFormation() {
    Map<String, Object> parameters = new TreeMap<>();
    Map<String, Object> resources = new TreeMap<>();
    if (addition.isEmpty()) {
      parameters.put(
          "WorkerArn",
          Map.of(
              "Type",
              "String",
              "Description",
              WORKER,
              "AllowedPattern",
              "arn:[a-z-]+:iam::[0-9]{12}:(role|user)/.+"));
    }
    for (TemplateRole one : roles) {
      if (addition.isPresent()) {
        parameters.put(
            one.identity() + "Role",
            Map.of("Type", "String", "AllowedValues", List.of(one.role().name())));
      } else {
        String externalId = one.identity() + "ExternalId";
        one.role()
            .externalId()
            .ifPresent(_ -> parameters.put(externalId, Map.of("Type", "String", "NoEcho", true)));
        resources.put(
            one.identity() + "Role",
            Map.of(
                "Type",
                "AWS::IAM::Role",
                "Properties",
                Map.of(
                    "RoleName",
                    one.role().name(),
                    "Path",
                    one.role().path(),
                    "AssumeRolePolicyDocument",
                    trust(one.role(), Map.of("Ref", "WorkerArn"), Map.of("Ref", externalId)))));
      }
      for (int number = 1; number <= one.policies().size(); number++) {
        resources.put(
            one.identity() + "Policy" + number,
            Map.of(
                "Type",
                "AWS::IAM::ManagedPolicy",
                "Properties",
                Map.of(
                    "Path",
                    POLICY_PATH,
                    "Roles",
                    List.of(Map.of("Ref", one.identity() + "Role")),
                    "PolicyDocument",
                    one.policies().get(number - 1))));
      }
    }
    return Json.tree(
        Map.of(
            "AWSTemplateFormatVersion",
            "2010-09-09",
            "Description",
            title(),
            "Parameters",
            parameters,
            "Resources",
            resources));
  }

  /** A module, with variables likewise. */
  public String terraform() {
    StringBuilder text = new StringBuilder("# " + title() + "\n");
    if (addition.isEmpty()) {
      text.append(variable("worker_arn", WORKER));
    }
    for (TemplateRole one : roles) {
      String name = one.identity().toLowerCase(Locale.ROOT);
      text.append(
          addition.isPresent()
              ? variable(name + "_role", "Name of the existing role: " + one.role().name())
              : terraformRole(name, one.role()));
      for (int number = 1; number <= one.policies().size(); number++) {
        text.append(
            """

            resource "aws_iam_policy" "tasuki_%1$s_%2$d" {
              name   = "%3$s-%2$d"
              path   = "%4$s"
              policy = %5$s
            }

            resource "aws_iam_role_policy_attachment" "tasuki_%1$s_%2$d" {
              role       = %6$s
              policy_arn = aws_iam_policy.tasuki_%1$s_%2$d.arn
            }
            """
                .formatted(
                    name,
                    number,
                    one.role().name() + addition.map("-"::concat).orElse(""),
                    POLICY_PATH,
                    heredoc(one.policies().get(number - 1)),
                    addition.isPresent()
                        ? "var." + name + "_role"
                        : "aws_iam_role.tasuki_" + name + ".name"));
      }
    }
    return text.toString();
  }

  private static String variable(String name, String description) {
    return """

    variable "%s" {
      description = "%s"
      type        = string
    }
    """
        .formatted(name, description);
  }

  private static String terraformRole(String name, AccountRole role) {
    String externalId =
        """

        variable "%s_external_id" {
          type      = string
          sensitive = true
        }
        """
            .formatted(name);
    return (role.externalId().isPresent() ? externalId : "")
        + """

        resource "aws_iam_role" "tasuki_%s" {
          name               = "%s"
          path               = "%s"
          assume_role_policy = %s
        }
        """
            .formatted(
                name,
                role.name(),
                role.path(),
                heredoc(trust(role, "${var.worker_arn}", "${var." + name + "_external_id}")));
  }

  private String title() {
    return (addition.isPresent() ? "Additional policies for " : "")
        + "Tasuki's roles in %s (%s)".formatted(account.name(), account.id());
  }

  /** EKS Pod Identity tags the worker's session, and such a session needs {@code TagSession}. */
  private static Map<String, Object> trust(AccountRole role, Object worker, Object externalId) {
    Map<String, Object> assume =
        new TreeMap<>(Map.of("Effect", "Allow", "Principal", Map.of("AWS", worker)));
    Map<String, Object> mark = new TreeMap<>(assume);
    assume.put("Action", "sts:AssumeRole");
    mark.put("Action", List.of("sts:SetSourceIdentity", "sts:TagSession"));
    role.externalId()
        .ifPresent(_ ->
            assume.put("Condition", Map.of("StringEquals", Map.of("sts:ExternalId", externalId))));
    return Map.of("Version", "2012-10-17", "Statement", List.of(assume, mark));
  }

  private static String heredoc(Map<String, Object> policy) {
    return "<<-JSON\n" + indented(policy).indent(4) + "  JSON";
  }

  /** JSON with one value a line, so that a change to it can be reviewed. */
  public static String indented(Map<String, Object> tree) {
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter(
                Separators.createDefaultInstance()
                    .withObjectFieldValueSpacing(Separators.Spacing.AFTER))
            .withArrayIndenter(new DefaultIndenter());
    try {
      return IamStatement.ascii(Json.mapper().writer(printer).writeValueAsString(Json.tree(tree)));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
