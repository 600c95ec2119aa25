/**
 * A thin layer on JDBC: transactions with retries, failures classified by SQLSTATE, the database's clock and its
 * schema.
 *
 * <p>Each statement is in the class that uses it; {@link Sql} binds its parameters and reads the rows. An object
 * mapper was rejected: most statements work on arrays of rows and would gain nothing, and a mapper hides what is sent
 * to the database.
 *
 * <p>The driver buffers the whole result of a query. So a list whose rows clients create is read in pages, which
 * {@link PageBuilder} ends by bytes as well as by rows. One cursor for a whole list was rejected: a slow client would
 * hold a connection.
 */
package apidrive.common.sql;
