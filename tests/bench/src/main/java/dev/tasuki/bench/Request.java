package dev.tasuki.bench;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;

/** The input of the hand-written workflow. */
record Request(String title, Target target, Person requester, Mode mode, String reason) {}
