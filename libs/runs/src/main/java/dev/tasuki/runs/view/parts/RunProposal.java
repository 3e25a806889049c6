package dev.tasuki.runs.view.parts;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** A runbook that users may start next, with the exact command. */
public record RunProposal(String runbook, SortedMap<String, Object> parameters, String command) {
  public RunProposal {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }
}
