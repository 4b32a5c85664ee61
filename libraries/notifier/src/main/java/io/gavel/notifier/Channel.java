package io.gavel.notifier;

/** A way to reach a person. Its name is stored. */
public enum Channel
{
    EMAIL, PUSH, WEBHOOK
}
