package io.gavel.broker;

/** A customer. The id, from 1, also names the account in the ledger. The broker only stores the password's hash. */
public record Customer(long customerId, String name, String passwordHash)
{
}
