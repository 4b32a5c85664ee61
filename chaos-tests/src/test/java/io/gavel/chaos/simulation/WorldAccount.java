package io.gavel.chaos.simulation;

import io.gavel.schema.AccountStatus;

/** An account of a customer. It stays the same one when a restore loses it, and it is added again. */
final class WorldAccount
{
    final WorldCustomer owner;
    /** The newest that it was given. The others go on using it while the account is lost. */
    long id;
    boolean isLost = true;
    /** The status by which staff has stopped it; null for none. */
    AccountStatus stop;

    WorldAccount(final WorldCustomer owner)
    {
        this.owner = owner;
    }

    @Override
    public String toString()
    {
        return owner + "'s account " + id;
    }
}
