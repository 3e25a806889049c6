package dev.tasuki.runs.signed;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;

/**
 * What became of a decision or command that was not refused.
 *
 * @param counted false when the same click had been counted before. Also true for a decision that
 *     waits for a worker, which may still refuse it; the message says so
 * @param messageText for the person
 */
public record Answer(boolean counted, @WithEnglish("message") Text messageText) {}
