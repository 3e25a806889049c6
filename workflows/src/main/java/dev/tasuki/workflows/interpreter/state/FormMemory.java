package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runbook.definition.Parameter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the run remembers of one form. */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonFields
public final class FormMemory {
  public enum State {
    @JsonProperty("open")
    OPEN,
    @JsonProperty("answered")
    ANSWERED,
    @JsonProperty("closed")
    CLOSED
  }

  public State state = State.CLOSED;
  public int revision;
  public String text = "";

  /** Who may answer, where templates say so; else as it is written. */
  public List<String> who = List.of();

  /** With defaults and choices as they were shown. */
  public List<Parameter> fields = new ArrayList<>();

  public List<String> checklist = new ArrayList<>();
  public Optional<Instant> opened = Optional.empty();
  public Optional<Instant> expires = Optional.empty();
  public Optional<String> timer = Optional.empty();

  /** Who answered. */
  public Optional<String> by = Optional.empty();

  public Optional<Instant> answered = Optional.empty();

  /** What was answered, as JSON; with defaults. */
  public SortedMap<String, Object> answer = new TreeMap<>();
}
