/**
 * What a run asks of users: an approval request, a form or an order about a held step. Every front
 * end lays out the same {@link dev.tasuki.runs.view.asked.AskedCard}; start there.
 */
@NullMarked
package dev.tasuki.runs.view.asked;

import org.jspecify.annotations.NullMarked;
