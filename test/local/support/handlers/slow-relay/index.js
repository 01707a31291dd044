/** A function that does not use this package's runtime. */
exports.handler = async ({ RequestType, Poll }) => {
  const looks = Poll ? Poll.Pending.looks + 1 : 0;
  console.log(RequestType, looks);
  return looks < 2 ? { Pending: { looks } } : { Data: { Looks: looks } };
};
