package dev.tasuki.sdk;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Declares a {@link Read} or a {@link Change} as an action that runbooks can call. Only {@link
 * #name} and {@link #summary} are required, and the defaults are the cautious choices.
 *
 * <p>The class must be public and have a public constructor without parameters. Keep no state
 * between calls: they can run concurrently, and on different workers.
 *
 * <p>The SDK's annotation processor checks the class, and writes its contract into the jar.
 * Durations are written as in a runbook, such as {@code 30s}, {@code 5m} or {@code 1h30m}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@java.lang.annotation.Target(ElementType.TYPE)
public @interface Action {
  /**
   * The name in runbooks, such as {@code flags.set}: two or more lower-case words joined by dots.
   * The first word selects the plug-in's settings in {@code tasuki.yml}.
   */
  String name();

  /** One sentence that says what the action does. */
  String summary();

  /** The summary in Japanese. Without it, every user reads {@link #summary}. */
  String summaryJa() default "";

  /** The kind of target whose credentials the action needs. */
  Target target() default Target.NONE;

  /** The worst that a change can do to users. A read has no risk. */
  Risk risk() default Risk.IRREVERSIBLE;

  /**
   * The {@link Change} in the same jar that takes this change back. Without one, the runbook must
   * say how to undo the step.
   *
   * <p>Each input of the undo is filled from the field of the same name and type in this change's
   * input or output. To restore an old value, return it as {@code previous}, and give the undo an
   * input {@code previous}. A name that both the input and the output have is a compile error.
   */
  Class<?> undo() default void.class;

  /**
   * The names of the {@linkplain Preview#fact facts} that an approval rests on. By default, it
   * rests on all of them. A fact that is left out here only serves {@link Context#before}.
   */
  String[] facts() default {};

  /** Why this change leaves nothing to undo, such as {@code "The cache fills again."}. */
  String undoNotNeeded() default "";

  /**
   * Whether applying the change twice has the same effect and output as applying it once. If so,
   * Tasuki repeats it after an interruption, as long as the approved facts hold. Take old values
   * from {@link Context#before}, because a repeat finds the new ones at the target.
   */
  boolean idempotent() default false;

  /**
   * How long the target remembers the {@link Context#token} that the change sends: at least {@code
   * 10m}. During that time, Tasuki repeats an interrupted change with the same token. Afterwards,
   * it probes or asks.
   */
  String tokenLifetime() default "";

  /**
   * The time limit of one call of the action, including its waits. A preview or a probe gets at
   * most 55 seconds.
   */
  String timeout() default "45s";

  /**
   * The time limit of one request. {@link Context#http} enforces it; set it on your own clients
   * too. After an interruption, Tasuki assumes that no request arrives later than this.
   */
  String requestTimeout() default "10s";

  /**
   * How long the target can take to show a change that it has accepted. After an interruption,
   * Tasuki waits for this and for {@link #requestTimeout} before it probes or repeats.
   */
  String visibleAfter() default "10s";

  /** The IAM actions that it needs, such as {@code sqs:PurgeQueue}. */
  String[] iam() default {};

  /**
   * The Kubernetes permissions that it needs, each as {@code VERBS RESOURCE[.GROUP][/SUBRESOURCE]}.
   * Examples are {@code "get,list pods"} and {@code "patch deployments.apps/scale"}.
   */
  String[] rbac() default {};

  /** What it needs in other systems, in words, such as {@code "Flag service: write access"}. */
  String[] permissions() default {};

  /**
   * The commands that a responder would type without Tasuki, such as <code>flagctl set
   * ${input.flag}</code>. A line that begins with a capital letter is an instruction in words.
   */
  String[] manual() default {};

  /** The kinds of target that an action can need. */
  enum Target {
    /** The action needs no credentials of a target, so any runbook can call it. */
    NONE,
    /** The action uses {@link Context#kubernetes}. */
    CLUSTER,
    /** The action uses {@link Context#aws}. */
    ACCOUNT
  }
}
