package dev.tasuki.runbook.definition;

import dev.tasuki.catalogue.Risk;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds an action step, from nothing or from another one. */
public final class ActionBuilder {
  private final Step.Head head;
  private final String action;
  private SortedMap<String, Object> with = new TreeMap<>();
  private Optional<Until> until = Optional.empty();
  private SortedMap<String, Expression> keep = new TreeMap<>();
  private Optional<Template> evidence = Optional.empty();
  private Cover cover = Cover.NONE;
  private Optional<Template> timeout = Optional.empty();
  private Optional<Undo> undo = Optional.empty();
  private Optional<Probe> probe = Optional.empty();
  private Optional<Risk> risk = Optional.empty();

  public ActionBuilder(Step.Head head, String action) {
    this.head = head;
    this.action = action;
  }

  public ActionBuilder(Step.Action from) {
    this(from.head(), from.action());
    with = from.with();
    until = from.until();
    keep = from.keep();
    evidence = from.evidence();
    cover = from.cover();
    timeout = from.timeout();
    undo = from.undo();
    probe = from.probe();
    risk = from.risk();
  }

  public ActionBuilder with(SortedMap<String, Object> with) {
    this.with = with;
    return this;
  }

  public ActionBuilder until(Optional<Until> until) {
    this.until = until;
    return this;
  }

  public ActionBuilder keep(SortedMap<String, Expression> keep) {
    this.keep = keep;
    return this;
  }

  public ActionBuilder evidence(Optional<Template> evidence) {
    this.evidence = evidence;
    return this;
  }

  public ActionBuilder cover(Cover cover) {
    this.cover = cover;
    return this;
  }

  public ActionBuilder timeout(Optional<Template> timeout) {
    this.timeout = timeout;
    return this;
  }

  public ActionBuilder undo(Optional<Undo> undo) {
    this.undo = undo;
    return this;
  }

  public ActionBuilder probe(Optional<Probe> probe) {
    this.probe = probe;
    return this;
  }

  public Step.Action build() {
    return new Step.Action(
        head, action, with, until, keep, evidence, cover, timeout, undo, probe, risk);
  }
}
