package dev.tasuki.bench;

import dev.tasuki.record.Mode;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.Person;

/** The input of the hand-written workflow. */
record Request(String title, Target target, Person requester, Mode mode, String reason) {}
