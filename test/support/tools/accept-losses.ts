/** An entry of `ansible`, for inventories whose `vars` defeat the values of variables files on purpose. */
export const acceptLosses =
  'lint: {import/unused-value: "off", import/replaced-map: "off", resolve/marker-no-effect: "off"}';
