/** Rules for requests that fail on their way: names, Services, policies, credentials. */
@NullMarked
package dev.tasuki.diagnosis.rule.network;

import org.jspecify.annotations.NullMarked;
