package dev.tasuki.runbook.draft;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.script.VariableNames;
import dev.tasuki.catalogue.shell.Quoting;
import dev.tasuki.catalogue.shell.ShellText;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Drafts one {@code script.run} step. Its text is never a template: each value reaches it as a
 * variable. Give the result of {@link #shell} or {@link #program} to {@link Draft#actions}, which
 * adds the gate, the undo and the comments.
 */
public final class DraftScript {
  /** Finds the programs that work on a cluster. */
  public static final Pattern CLUSTER_TOOL =
      Pattern.compile(
          "(?<![\\w.-])(?:kubectl|oc|helm|helmfile|flux|velero|istioctl|linkerd|stern|cmctl|virtctl)\\h");

  /** Finds the programs that work on an AWS account. */
  public static final Pattern ACCOUNT_TOOL =
      Pattern.compile("(?<![\\w.-])(?:aws\\h+[a-z-]|eksctl\\h|boto3\\b)");

  /**
   * An expression with this prefix stands for a runner's secret. It is never written to a draft.
   */
  private static final String RUNNER_SECRET = "secret:runner/";

  private static final Pattern OTHER_SHELL =
      Pattern.compile("(?<![\\w./-])(?:eval|ssh|(?:ba|z)?sh\\h+-\\w*c|su\\h.*-c)\\h");

  private final Draft draft;
  private final String id;
  private final Map<String, Object> env = new LinkedHashMap<>();
  private final Map<String, Object> secrets = new LinkedHashMap<>();
  private final Map<String, Object> outputs = new LinkedHashMap<>();
  private final Set<String> decisions = new LinkedHashSet<>();
  private String text = "";
  private int credentials;

  public DraftScript(Draft draft, String wantedId) {
    this.draft = draft;
    id = draft.id(wantedId);
  }

  /** The text that stands for a credential in a shell script. The runner has to supply it. */
  public static String secret(String name) {
    return DraftText.of(
        RUNNER_SECRET + constantCase(name).toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  /** A line of a script as a person types it: with its values quoted, and without its secrets. */
  public static String typed(String template) {
    ShellText quoting = DraftText.asShell(template);
    return Pattern.compile(DraftText.OPEN + "(" + RUNNER_SECRET + ")?(.*?)" + DraftText.CLOSE)
        .matcher(template)
        .replaceAll(found -> {
          String value = found.group(1) == null ? "$0" : "<$2>";
          return quoting.at(found.start()) == Quoting.CODE ? "'" + value + "'" : value;
        });
  }

  public String id() {
    return id;
  }

  /** Whether a step may set a variable of this name; it may not set {@code PATH}, for example. */
  public static boolean maySet(String name) {
    return VariableNames.refusal(name).isEmpty();
  }

  /** Sets a variable to a text with expressions, or to a {@link #secret}. */
  public DraftScript env(String name, String value) {
    String expression = DraftText.whole(value).orElse("");
    if (expression.startsWith(RUNNER_SECRET)) {
      secrets.put(name, expression);
    } else {
      (draft.parameters().typeOf(value).equals("secret") ? secrets : env).put(name, value);
    }
    return this;
  }

  /** Sets a variable that is named after the value and is not in use, and returns its name. */
  public String variable(String wantedName, String value) {
    String base = constantCase(wantedName);
    base = maySet(base) ? base : "INPUT_" + base;
    base = maySet(base) ? base : base + "_VALUE";
    Object stored =
        DraftText.whole(value).filter(one -> one.startsWith(RUNNER_SECRET)).orElse(value);
    for (int i = 1; ; i++) {
      String name = i == 1 ? base : base + "_" + i;
      Object known = env.containsKey(name) ? env.get(name) : secrets.get(name);
      boolean assigned =
          Pattern.compile("\\b" + name + "\\+?=(?![\"']?" + DraftText.OPEN + ")")
              .matcher(text)
              .find();
      boolean read = Pattern.compile("\\$\\{?" + name + "\\b").matcher(text).find();
      if (!assigned && (known == null ? !read : known.equals(stored))) {
        env(name, value);
        return name;
      }
    }
  }

  /** The same for the value of an expression. */
  public String variableFor(String expression) {
    return variable(nameIn(expression), DraftText.of(expression));
  }

  /**
   * Declares an output, which the script has to write to {@code $TASUKI_OUTPUT}.
   *
   * @return the text that stands for its value in later steps
   */
  public String output(String name, String type) {
    outputs.put(name, type);
    return draft
        .parameters()
        .typed("steps." + id + ".outputs." + name, type.equals("lines") ? "list" : type);
  }

  /**
   * The step for a shell script. Each expression in the text becomes a quoted variable, and each
   * credential a secret of the runner.
   *
   * @param interpreter empty for the {@code #!} line, or else {@code sh}
   */
  public DraftStep shell(String interpreter, String template) {
    return step(interpreter, render(template));
  }

  /**
   * The text of a shell script, as {@link #shell} writes it. An expression that is the name of one
   * of its variables stands for that variable.
   */
  public String render(String template) {
    text =
        DraftText.masked(
            template,
            _ -> secret(id + "-credential" + (++credentials == 1 ? "" : "-" + credentials)));
    if (!DraftText.isConstant(template)
        && OTHER_SHELL.matcher(DraftText.asShell(text).code()).find()) {
      decisions.add(draft.text("draft.todo.otherShell"));
    }
    return ShellTemplate.render(
        text,
        expression ->
            env.containsKey(expression) || isSecret(expression)
                ? expression
                : variableFor(expression));
  }

  public boolean isSecret(String variable) {
    return secrets.containsKey(variable);
  }

  /** Whether {@link #render} has replaced a credential with a secret. */
  public boolean hasCredentials() {
    return credentials > 0;
  }

  /**
   * The step for a script in another language, which reads its values from {@link #env}.
   *
   * @throws NotUnderstoodException if the text has expressions
   */
  public DraftStep program(String interpreter, String source) {
    if (!DraftText.isConstant(source)) {
      throw new NotUnderstoodException("draft.why.template", interpreter);
    }
    return step(interpreter, mask(source));
  }

  /** The text of a script in another language, as {@link #program} writes it. */
  public String mask(String source) {
    String masked = DraftText.masked(source, found -> isVariable(found, source) ? found : "***");
    if (!masked.equals(source)) {
      decisions.add(draft.text("draft.todo.maskedScript"));
    }
    return masked;
  }

  /** {@code NextToken=token} passes a variable of the program, which it also names elsewhere. */
  private static boolean isVariable(String value, String source) {
    String name = value.replaceFirst("(?s)\\W.*", "");
    return !name.isEmpty()
        && Pattern.compile("(?<![\\w\"'])" + name + "\\b").matcher(source).results().count() > 1;
  }

  /** The step for a text whose outside parts came from {@link #render} or {@link #mask}. */
  public DraftStep step(String interpreter, String script) {
    Map<String, Object> with = map("runner", draft.runner(), "interpreter", interpreter);
    with.putAll(
        map(
            "env", env.isEmpty() ? "" : env,
            "secrets", secrets.isEmpty() ? "" : secrets,
            "outputs", outputs.isEmpty() ? "" : outputs));
    with.put("script", new DraftStep.Verbatim(script.strip()));
    DraftStep step = DraftStep.action(id, DraftStep.SCRIPT, with);
    secrets.forEach((name, reference) -> {
      if (reference.toString().startsWith(RUNNER_SECRET)) {
        String secret = reference.toString().substring(RUNNER_SECRET.length());
        step.decide(draft.text("draft.todo.secret", name, secret, constantCase(secret)));
      }
    });
    decisions.forEach(step::decide);
    return step;
  }

  /** {@code nodeName} of {@code params.nodeName}. */
  private static String nameIn(String expression) {
    return expression.replaceFirst(
        "(?s)^.*?(?:params\\.|target\\.|steps\\.\\w+\\.(?:outputs\\.|fields\\.)?|secret:runner/)([\\w-]+).*",
        "$1");
  }

  private static String constantCase(String name) {
    String words =
        name.replaceAll("(?<=[a-z0-9])(?=[A-Z])|[^A-Za-z0-9]+", "_").replaceAll("^[_0-9]+|_+$", "");
    return words.isEmpty()
        ? "VALUE"
        : words.substring(0, Math.min(words.length(), 50)).toUpperCase(Locale.ROOT);
  }
}
